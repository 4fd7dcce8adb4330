"""The periodic task that asks about work that has passed its planned end."""

from __future__ import annotations

from datetime import date, datetime, timedelta

from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.waiting import WorkReminded
from services.cases.domain.deadlines import answer_within, local_day, work_overdue_at
from services.cases.domain.order_moves import ABANDONED
from services.cases.store import cases, due, freezes, orders
from services.chassis.db.work import Work
from services.chassis.norway import add_months, start_of_day

RECHECK = timedelta(weeks=4)
"""The longest time between two looks at a case, whose plans may have changed."""
REPEAT_MONTHS = 6


def chase_work(work: Work) -> int:
    """Give the applicant a deadline to report, and remind them when it passes and twice a year."""
    rows = due.lock_work_to_chase(work.session, work.now)
    for row in rows:
        case = lock_as_system(work, row)
        if row.work_due_at is None:
            _ask_if_overdue(case)
        elif row.work_due_at > work.now:
            row.chase_at = row.work_due_at
        else:
            _remind(case, row.work_due_at)
            row.chase_at = start_of_day(add_months(local_day(work.now), REPEAT_MONTHS))
    return len(rows)


def _ask_if_overdue(case: LockedCase) -> None:
    row, work = case.row, case.work
    overdue_at = _overdue_at(case)
    if overdue_at is None or overdue_at > work.now:
        row.chase_at = min(filter(None, (overdue_at, work.now + RECHECK)))
        return
    asked = answer_within(work.now, case.type.definition.answer_weeks)
    row.chase_at = row.work_due_at = freezes.move_out_of_freezes(work.session, row.utility, asked)
    case.update_turn()
    _remind(case, row.work_due_at)


def _overdue_at(case: LockedCase) -> datetime | None:
    """Return None for work that cannot be reported, and for an unused approval that will lapse or
    was imported.
    """
    row = case.row
    if row.stage == "held" or case.work_terms is None:
        return None
    placed = orders.list_of_case(case.work.session, row.id)
    activity = [local_day(x.starts_at or x.created_at) for x in placed if x.status not in ABANDONED]
    activity += [local_day(row.started_at)] if row.started_at else []
    if case.is_unused or (not activity and _is_imported(case)):
        return None
    answers = case.type.answers(row.form)
    start, end = answers.get("planned_start"), answers.get("period_end", answers.get("planned_end"))
    approved_on = local_day(row.decided_at or row.received_at or row.created_at)
    return work_overdue_at(
        max(approved_on, date.fromisoformat(start) if start else approved_on, *activity),
        date.fromisoformat(end) if end else None,
    )


def _is_imported(case: LockedCase) -> bool:
    return cases.list_history(case.work.session, case.row.id)[0].action == "bring_over"


def _remind(case: LockedCase, due_at: datetime) -> None:
    late = due_at <= case.work.now
    case.apply("remind_of_work", facts={"late": late, "due_at": due_at.isoformat()})
    case.emit(WorkReminded, late=late, due_at=due_at)
