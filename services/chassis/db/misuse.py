"""Metrics from the audit log, on which the alarms about misuse are based."""

from __future__ import annotations

from datetime import timedelta

from prometheus_client import Gauge
from sqlalchemy import text

from services.chassis.db.work import Work

PEAK_READS = Gauge("audit_peak_reads", "Most reads by one user or key in the last hour", ["tag"])
FAILED_LOGINS = Gauge("audit_failed_logins", "Failed logins in the last ten minutes")
READS = ("document_read", "case_opened", "list_exported")
_PEAKS = text("""
    SELECT tag, max(reads) FROM (
        SELECT tag, count(DISTINCT coalesce(facts ->> 'document_id', id)) AS reads FROM audit
        WHERE at > :since AND tag = ANY(:tags) GROUP BY tag, actor ->> 'user_id'
    ) AS by_user GROUP BY tag
""")
_FAILURES = text("SELECT count(*) FROM audit WHERE at > :since AND tag LIKE 'login_refused%'")


def measure_peaks(work: Work) -> int:
    """Update the metrics. A document counts once, however many of its pages are viewed."""
    rows = work.session.execute(_PEAKS, {"since": work.now - timedelta(hours=1), "tags": [*READS]})
    peaks = {row[0]: row[1] for row in rows}
    for tag in READS:
        PEAK_READS.labels(tag).set(peaks.get(tag, 0))
    FAILED_LOGINS.set(work.session.scalar(_FAILURES, {"since": work.now - timedelta(minutes=10)}))
    return 0
