"""Operations that report on handling times."""

from __future__ import annotations

from datetime import date, timedelta

from services.cases.contract.operations.reports import GetCaseReport, GetCaseTimings
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.reports import (
    Backlog,
    CaseReport,
    CaseTimings,
    MonthFigures,
    TypeFigures,
)
from services.cases.domain.deadlines import local_day
from services.cases.reports.rules import Tally, add_up, months, year_before
from services.cases.reports.store import backlog, handling_times, orders, periods, timings
from services.cases.store import case_types, identity
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import add_months

MAX_PERIOD = timedelta(days=3653)


def get_case_report(request: GetCaseReport, work: Work) -> CaseReport:
    """Return the stages, volumes, handling times and orders of a period, and today's backlog.

    A training utility's report is empty. Raises InvalidRequest for a period that ends before it
    begins or is longer than ten years.
    """
    session, utility = work.session, work.actor.utility
    until = request.until or local_day(work.now)
    since = request.since or add_months(until.replace(day=1), -11)
    if until < since or until - since > MAX_PERIOD:
        raise InvalidRequest(errors=[FieldError(field="until", code="bad_interval")])
    if identity.is_training_utility(session, utility):
        return _training_report(since, until, local_day(work.now))
    by_month, by_type = handling_times.tally(session, utility, since, until)
    types = [
        TypeFigures(type=code, type_title=_title(work, code), **dict(tally.figures()))
        for code, tally in by_type.items()
    ]
    return CaseReport(
        since=since,
        until=until,
        training=False,
        total=sum(by_month.values(), Tally()).figures(),
        by_month=[
            MonthFigures(month=month, **dict(by_month.get(month, Tally()).figures()))
            for month in months(since, until)
        ],
        by_type=sorted(types, key=lambda each: (-each.received, each.type)),
        backlog=backlog.count(session, utility, work.now),
        orders=orders.count(session, utility, since, until),
        periods=[
            periods.count(session, utility, since, until),
            periods.count(session, utility, *year_before(since, until)),
        ],
    )


def get_case_timings(request: GetCaseTimings, work: Work) -> CaseTimings:
    return CaseTimings(items=timings.of_cases(work, request.case_ids))


def _title(work: Work, code: str) -> Texts:
    return case_types.get_newest(work.session, work.actor.utility, code, work.now).definition.title


def _training_report(since: date, until: date, today: date) -> CaseReport:
    return CaseReport(
        since=since,
        until=until,
        training=True,
        total=Tally().figures(),
        by_month=[],
        by_type=[],
        backlog=Backlog(on=today, total=add_up(()), by_age=[], by_zone=[], by_person=[]),
        orders=[],
    )
