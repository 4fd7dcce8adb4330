"""Counts of the work orders placed in a period."""

from __future__ import annotations

from datetime import date

from sqlalchemy import text
from sqlalchemy.orm import Session

from services.cases.contract.types.reports import OrderFigures
from services.cases.store import order_rules
from services.chassis.norway import end_of_day, start_of_day

_BY_KIND = text("""
SELECT kind, count(*) AS placed, count(*) FILTER (WHERE urgent) AS urgent,
    count(*) FILTER (WHERE carried_out) AS carried_out,
    count(*) FILTER (WHERE called_off) AS called_off,
    count(*) FILTER (WHERE NOT carried_out AND NOT called_off) AS open,
    sum(wasted_trips) AS wasted_trips,
    percentile_disc(0.5) WITHIN GROUP (ORDER BY greatest(0,
            CAST(starts_at AT TIME ZONE 'Europe/Oslo' AS date)
            - CAST(created_at AT TIME ZONE 'Europe/Oslo' AS date)))
        FILTER (WHERE carried_out AND starts_at IS NOT NULL) AS median_days_to_work
FROM (
    SELECT kind, urgent, wasted_trips, starts_at, created_at,
        status IN ('done', 'not_in_order') AS carried_out,
        status IN ('rejected', 'cancelled') AS called_off
    FROM work_order
    WHERE utility = :utility AND created_at >= :since AND created_at < :until) AS placed
GROUP BY kind ORDER BY placed DESC, kind
""")


def count(session: Session, utility: str, since: date, until: date) -> list[OrderFigures]:
    """Count the orders placed in an inclusive period, most frequent kind first."""
    labels = {each.kind: each.label for each in order_rules.get(session, utility).kinds}
    period = {"utility": utility, "since": start_of_day(since), "until": end_of_day(until)}
    rows = session.execute(_BY_KIND, period).mappings()
    return [OrderFigures.model_validate({**row, "label": labels[row["kind"]]}) for row in rows]
