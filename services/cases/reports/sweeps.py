"""Periodic tasks of the reports."""

from __future__ import annotations

from datetime import timedelta

from services.cases.contract.types.reports import TypicalHandlingTime
from services.cases.domain.deadlines import local_day
from services.cases.reports.rules import percentile
from services.cases.reports.store import handling_times, repair, utilities
from services.cases.store import cases, published_times, stages
from services.chassis.db.work import Work

ENOUGH_CASES = 10
"""The fewest answered cases for which a case type's handling time is published."""
PUBLISHED_PERIOD = timedelta(days=365)
LOOKBACK = timedelta(days=1)
"""How far back changed cases are compared with their rounds; longer than an upgrade takes."""


def publish_handling_times(work: Work) -> int:
    """Recalculate the handling times in each utility's public catalogue. Always returns 0."""
    session, today = work.session, local_day(work.now)
    since = today - PUBLISHED_PERIOD + timedelta(days=1)
    for utility in utilities.list_counted(session):
        times = {
            code: TypicalHandlingTime(
                cases=days.total(),
                median_days=percentile(days, 50) or 0,
                p90_days=percentile(days, 90) or 0,
            )
            for code, days in handling_times.days_by_type(session, utility, since, today).items()
            if days.total() >= ENOUGH_CASES
        }
        published_times.replace(session, utility, times)
    return 0


def store_stages(work: Work) -> int:
    """Cache the days in each stage of finished rounds, so that a report need not derive them."""
    return stages.store_missing(work.session)


def repair_handling_rounds(work: Work) -> int:
    """Rebuild the rounds of cases that the previous release changed after the migration ran."""
    session, rebuilt = work.session, 0
    for utility in utilities.list_counted(session):
        outdated = repair.list_outdated(session, utility, work.now - LOOKBACK)
        for case in cases.lock_skipping_locked(session, outdated) if outdated else ():
            repair.rebuild(session, case)
            rebuilt += 1
    return rebuilt
