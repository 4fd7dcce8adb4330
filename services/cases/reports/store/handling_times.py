"""Volumes and handling times of a period.

PostgreSQL counts the rounds per number of days, from covering indexes and without sorting. The
percentiles follow exactly from those counts, which are few however many cases there are.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from datetime import date

from sqlalchemy import text
from sqlalchemy.orm import Session

from services.cases.domain.statuses import UNANSWERED
from services.cases.reports.rules import Tally

_STARTED = text("""
SELECT started_on AS day, type, count(*) AS cases
FROM handling_round WHERE utility = :utility AND started_on BETWEEN :since AND :until
GROUP BY started_on, type
""")
_UNANSWERED = text("""
SELECT ended_on AS day, type, count(*) AS cases
FROM handling_round WHERE utility = :utility AND ended_on BETWEEN :since AND :until
    AND outcome = ANY(:unanswered)
GROUP BY ended_on, type
""")
_ANSWERED = text("""
SELECT month, type, total_days, utility_days, count(*) AS cases,
    count(*) FILTER (WHERE within_deadline) AS within_deadline,
    count(*) FILTER (WHERE NOT within_deadline) AS after_deadline
FROM (
    SELECT ended_on - CAST(date_part('day', ended_on) AS integer) + 1 AS month, type,
        ended_on - started_on AS total_days, ended_on - started_on - firm_days AS utility_days,
        within_deadline
    FROM handling_round WHERE utility = :utility AND ended_on BETWEEN :since AND :until
        AND outcome <> ALL(:unanswered)) AS answered
GROUP BY GROUPING SETS (
    (month, total_days), (month, utility_days), (type, total_days), (type, utility_days))
""")
# The planner has no statistics on computed columns. It expects a group for nearly every row, and
# would sort the period four times on disk for what fits in a few small hash tables.
_PREFER_HASHING = text("SET LOCAL enable_sort = off; SET LOCAL work_mem = '64MB'")
_RESTORE_PLANNER = text("SET LOCAL enable_sort TO DEFAULT; SET LOCAL work_mem TO DEFAULT")
_DAYS_BY_TYPE = text("""
SELECT type, ended_on - started_on AS days, count(*) AS cases
FROM handling_round WHERE utility = :utility AND ended_on BETWEEN :since AND :until
    AND outcome <> ALL(:unanswered)
GROUP BY type, days
""")


def tally(
    session: Session, utility: str, since: date, until: date
) -> tuple[dict[date, Tally], dict[str, Tally]]:
    """Return the counts of an inclusive period, by month and by case type."""
    period = _period(utility, since, until)
    by_month: dict[date, Tally] = defaultdict(Tally)
    by_type: dict[str, Tally] = defaultdict(Tally)
    for day, code, cases in session.execute(_STARTED, period):
        by_month[day.replace(day=1)].received += cases
        by_type[code].received += cases
    for day, code, cases in session.execute(_UNANSWERED, period):
        by_month[day.replace(day=1)].unanswered += cases
        by_type[code].unanswered += cases
    session.execute(_PREFER_HASHING)
    answered = session.execute(_ANSWERED, period).all()
    session.execute(_RESTORE_PLANNER)
    for row in answered:
        group = by_month[row.month] if row.month else by_type[row.type]
        if row.total_days is None:
            group.utility_days[row.utility_days] = row.cases
        else:
            group.total_days[row.total_days] = row.cases
            group.within_deadline += row.within_deadline
            group.after_deadline += row.after_deadline
    return dict(by_month), dict(by_type)


def days_by_type(
    session: Session, utility: str, since: date, until: date
) -> dict[str, Counter[int]]:
    """Count each type's cases answered in an inclusive period, per handling time."""
    found: dict[str, Counter[int]] = defaultdict(Counter)
    for code, days, cases in session.execute(_DAYS_BY_TYPE, _period(utility, since, until)):
        found[code][days] = cases
    return dict(found)


def _period(utility: str, since: date, until: date) -> dict[str, object]:
    return {"utility": utility, "since": since, "until": until, "unanswered": sorted(UNANSWERED)}
