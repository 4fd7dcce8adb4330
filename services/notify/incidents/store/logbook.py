"""Queries for the logbook and statistics of a period."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select, text, tuple_
from sqlalchemy.orm import Session

from services.notify.contract.types.logbook import IncidentCount
from services.notify.incidents.model.incidents import Incident

PAGE_SIZE = 50
COUNTED = """incident
CROSS JOIN LATERAL (
    SELECT min(at) FILTER (WHERE kind = 'shut_off') AS off,
        max(at) FILTER (WHERE kind = 'turn_on') AS on_again
    FROM incident_entry WHERE incident_entry.reference = incident.reference) AS water
WHERE utility = :utility AND reported_at >= :since AND reported_at < :until
    AND part_of IS NULL AND reference NOT LIKE 'T-%' AND cause IS DISTINCT FROM 'false_report'
"""
"""The incidents that statistics count, with the times at which the water was off and on."""
_COUNTS = f"""
SELECT date_trunc('month', reported_at AT TIME ZONE 'Europe/Oslo')::date AS month, severity,
    count(*) AS count,
    percentile_disc(0.5) WITHIN GROUP (ORDER BY acknowledged_at - reported_at) AS taken,
    percentile_disc(0.5) WITHIN GROUP (ORDER BY water.off - reported_at) AS water_off,
    percentile_disc(0.5) WITHIN GROUP (ORDER BY water.on_again - reported_at) AS water_on
FROM {COUNTED}
GROUP BY month, severity ORDER BY month DESC, severity
"""  # noqa: S608 - joins constants


def counts(session: Session, utility: str, since: datetime, until: datetime) -> list[IncidentCount]:
    """Return statistics by month and severity for incidents reported in `[since, until)`."""
    period = {"utility": utility, "since": since, "until": until}
    return [
        IncidentCount(
            month=row.month,
            severity=row.severity,
            count=row.count,
            **{
                f"minutes_to_{name}": None if spent is None else round(spent.total_seconds() / 60)
                for name, spent in (
                    ("taken", row.taken),
                    ("water_off", row.water_off),
                    ("water_on", row.water_on),
                )
            },
        )
        for row in session.execute(text(_COUNTS), period)
    ]


def page(
    session: Session,
    utility: str,
    since: datetime,
    until: datetime,
    after: tuple[datetime, str] | None,
) -> Sequence[Incident]:
    """Return up to `PAGE_SIZE` + 1 incidents, oldest first, excluding merged reports.

    The extra row shows whether there is a next page.
    """
    chosen = select(Incident).where(
        Incident.utility == utility,
        Incident.part_of.is_(None),
        Incident.reported_at >= since,
        Incident.reported_at < until,
    )
    if after is not None:
        chosen = chosen.where(tuple_(Incident.reported_at, Incident.reference) > after)
    ordered = chosen.order_by(Incident.reported_at, Incident.reference)
    return session.scalars(ordered.limit(PAGE_SIZE + 1)).all()
