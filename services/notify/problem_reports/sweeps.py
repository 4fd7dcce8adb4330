"""Periodic tasks of problem reports."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.contract.events.issues import IssueForgotten
from services.notify.problem_reports import store

ISSUE_RETENTION = timedelta(days=180)
"""Retention of a closed problem report and its pictures."""
BATCH_SIZE = 100
"""The number of problem reports deleted per run."""


def purge_issues(work: Work) -> int:
    """Delete closed problem reports past their retention; return the number deleted."""
    gone = store.delete_closed(work.session, work.now - ISSUE_RETENTION, BATCH_SIZE)
    for reference, utility in gone:
        work.emit(IssueForgotten(reference=reference), utility=utility)
    return len(gone)
