"""The backlog: cases that are received and not yet answered."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row, text
from sqlalchemy.orm import Session

from services.cases.contract.types.reports import (
    Backlog,
    BacklogFigures,
    BacklogOfAge,
    BacklogOfGroup,
)
from services.cases.domain.deadlines import local_day
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.reports.rules import AGE_RANGES, add_up

_GROUPS = text("""
SELECT counted.*,
    CASE counted.dimension WHEN 'zone' THEN zone.name
        ELSE coalesce(nullif(known_person.name, ''), counted.stored_name) END AS name
FROM (
    SELECT CASE WHEN GROUPING(zone) = 0 THEN 'zone' WHEN GROUPING(person) = 0 THEN 'person'
            ELSE 'age' END AS dimension,
        coalesce(zone, person) AS id, max(stored_name) AS stored_name, count(*) AS cases,
        count(*) FILTER (WHERE NOT with_firm) AS with_utility,
        count(*) FILTER (WHERE with_firm) AS with_firm,
        count(*) FILTER (WHERE overdue) AS overdue, max(days) AS oldest_days
    FROM (
        SELECT coalesce(c.zone, '') AS zone, coalesce(c.caseworker_id, '') AS person,
            c.caseworker_name AS stored_name, CAST(:today AS date) - r.started_on AS days,
            c.status = 'information_requested' AS with_firm, c.expected_by <= :now AS overdue
        FROM "case" AS c
        JOIN handling_round AS r ON r.case_id = c.id AND r.ended_on IS NULL
        WHERE c.utility = :utility AND r.utility = :utility
            AND c.submitted_at IS NOT NULL AND c.status = ANY(:statuses)) AS waiting
    GROUP BY GROUPING SETS ((zone), (person), (days))) AS counted
LEFT JOIN zone ON dimension = 'zone' AND zone.utility = :utility AND zone.code = counted.id
LEFT JOIN known_person ON dimension = 'person' AND known_person.person_id = counted.id
ORDER BY cases DESC, name, id
""")


def count(session: Session, utility: str, now: datetime) -> Backlog:
    """Return the backlog by age, zone and caseworker, largest zone and caseworker first."""
    today = local_day(now)
    requested = {"utility": utility, "now": now, "today": today, "statuses": sorted(BEING_HANDLED)}
    rows = session.execute(_GROUPS, requested).all()
    per_day = [_figures(row) for row in rows if row.dimension == "age"]
    return Backlog(
        on=today,
        total=add_up(per_day),
        by_age=[_of_age(per_day, first, last) for first, last in AGE_RANGES],
        by_zone=_groups(rows, "zone"),
        by_person=_groups(rows, "person"),
    )


def _figures(row: Row[Any]) -> BacklogFigures:
    return BacklogFigures.model_validate(
        {name: getattr(row, name) for name in BacklogFigures.model_fields}
    )


def _of_age(per_day: Iterable[BacklogFigures], first: int, last: int | None) -> BacklogOfAge:
    within = (
        each
        for each in per_day
        if first <= (days := each.oldest_days or 0) and (last is None or days <= last)
    )
    return BacklogOfAge(from_days=first, to_days=last, **dict(add_up(within)))


def _groups(rows: Sequence[Row[Any]], dimension: str) -> list[BacklogOfGroup]:
    return [
        BacklogOfGroup(id=row.id, name=row.name or "", **dict(_figures(row)))
        for row in rows
        if row.dimension == dimension
    ]
