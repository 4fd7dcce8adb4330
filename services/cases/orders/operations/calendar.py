"""The calendar of orders, planned starts and deadlines, for a firm or a zone."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta

from services.cases.catalogue.orders import order_kinds
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.types.calendar import Calendar, CalendarEntry, CalendarKind
from services.cases.contract.types.orders import Hours, OrderTime
from services.cases.contract.types.parties import CaseLink
from services.cases.domain.deadlines import local_day
from services.cases.domain.order_times import Interval
from services.cases.model import Case, Duty, WorkOrder
from services.cases.orders import store
from services.cases.store import orders
from services.cases.store.access import side_of
from services.chassis.db.work import Work, autocommit

MAX_PERIOD = timedelta(days=120)
_INSTANT = timedelta(microseconds=1)


@autocommit
def get_calendar(request: GetCalendar, work: Work) -> Calendar:
    """Return the calendar entries of a period; empty if the actor may not read cases.

    Deadlines are exclusive instants, so each is shown on the last day before it expires.
    """
    today = local_day(work.now)
    first = request.from_ or today - timedelta(days=today.weekday())
    last = min(request.to or first + timedelta(days=6), first + MAX_PERIOD)
    by_firm = side_of(work.actor) == "firm"
    zone = "" if by_firm else request.zone
    entries = [
        *(
            _order(work, row, Interval(row.starts_at, row.ends_at).shown())
            for row in orders.list_between(work, first, last, zone)
            if row.starts_at and row.ends_at
        ),
        *(
            _case(case, "start", day, begun=case.started_at is not None)
            for case, day in store.list_starting(work, first, last, zone)
        ),
    ]
    if by_firm:
        owing = store.list_owing(work, first, last)
        entries += [_deadline(case, case.due_at) for case in owing if case.due_at]
        entries += [_duty(duty, case) for duty, case in store.list_duties(work, first, last)]
    return Calendar(items=sorted(entries, key=_by_time))


def _by_time(entry: CalendarEntry) -> tuple[date, time, str]:
    return entry.day, entry.hours.from_ if entry.hours else time.min, entry.entry_id


def _order(work: Work, row: WorkOrder, window: OrderTime) -> CalendarEntry:
    return CalendarEntry(
        kind="order",
        entry_id=row.id,
        title=order_kinds()[row.kind].label,
        case=CaseLink(case_id=row.case_id, number=row.case_number),
        firm=row.firm,
        is_held=row.is_held,
        firm_suspended=row.shows_suspension_to(work.actor),
        place=row.place,
        zone=row.zone,
        day=window.day,
        hours=Hours(from_=window.from_, to=window.to),
        status=row.status,
        urgent=row.urgent,
        revision=len(row.log),
        changed_at=row.changed_at,
    )


def _deadline(case: Case, due_at: datetime) -> CalendarEntry:
    requested = case.status == "information_requested"
    return _case(case, "answer" if requested else "documentation", local_day(due_at - _INSTANT))


def _duty(duty: Duty, case: Case) -> CalendarEntry:
    entry = _case(case, "duty", local_day(duty.due_at - _INSTANT))
    return entry.model_copy(update={"entry_id": duty.id, "title": duty.terms.label})


def _case(case: Case, kind: CalendarKind, day: date, *, begun: bool = False) -> CalendarEntry:
    return CalendarEntry(
        kind=kind,
        entry_id=case.id,
        title=case.type_title,
        case=CaseLink(case_id=case.id, number=case.number),
        firm=case.firm,
        place=case.place,
        zone=case.zone or "",
        day=day,
        begun=begun,
        revision=case.moves,
        changed_at=case.updated_at,
    )
