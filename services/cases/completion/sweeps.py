"""Periodic tasks for approved cases: reminders and lapsing approvals."""

from __future__ import annotations

from services.cases.case import obligations, records
from services.cases.case.guarded import GuardedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.completion import DocumentationReminded
from services.cases.contract.events.duties import DutyReminded
from services.cases.contract.events.waiting import (
    CaseLapsed,
    LapseWarned,
)
from services.cases.domain.deadlines import (
    lapse_warnings,
    lapses_after_warning,
    remind_from,
)
from services.cases.domain.duties import repeat_at
from services.cases.model import Case
from services.cases.store import due
from services.chassis.db.work import Work


def remind_of_documentation(work: Work) -> int:
    """Remind firms three working days before final documentation is due, and once when overdue."""
    handled = 0
    for row in due.lock_owing_documentation(work.session, work.now):
        if row.due_at is None or remind_from(row.due_at) > work.now:
            continue
        case, late = lock_as_system(work, row), row.due_at <= work.now
        owed = case.after_approval.checklist().owed
        case.apply(
            "remind_of_documentation",
            facts={"late": late, "missing": len(owed), "due_at": row.due_at.isoformat()},
        )
        row.reminded_at = work.now
        case.emit(DocumentationReminded, late=late, missing=len(owed), due_at=row.due_at)
        handled += 1
    return handled


def remind_of_duties(work: Work) -> int:
    """Remind firms of a permit obligation before it is due, and once when it is overdue.

    A recurring one that is ignored is followed by the next, when it is time to remind of that.
    """
    rows = due.lock_duties(work.session, work.now)
    for duty, row in rows:
        case, late = lock_as_system(work, row), duty.due_at <= work.now
        if duty.terms.every_months and case.is_unused:  # there is nothing to report on yet
            obligations.postpone(duty, work.now)
            continue
        if duty.remind_at and duty.remind_at > duty.due_at:
            obligations.repeat(case, duty)
            duty.remind_at = None
            continue
        case.apply(
            "remind_of_duty",
            facts={"label": duty.terms.label, "late": late, "due_at": duty.due_at.isoformat()},
        )
        duty.remind_at = repeat_at(duty.terms, duty.due_on) if late else duty.due_at
        case.emit(DutyReminded, label=duty.terms.label, late=late, due_at=duty.due_at)
    return len(rows)


def lapse_approvals(work: Work) -> int:
    """Warn twice about unused approvals, and let them lapse after three years.

    An approval never lapses before the warnings are recorded, however late this task runs.
    """
    handled = 0
    for row in due.lock_lapsing(work.session, work.now):
        row.lapses_at = GuardedCase(work, row).lapses_at
        if row.lapses_at is None:
            continue
        warnings = [warning for warning in lapse_warnings(row.lapses_at) if warning <= work.now]
        if row.lapse_warnings < len(warnings):
            _warn_of_lapse(work, row, len(warnings))
        elif row.lapses_at <= work.now:
            case, lapsed_at = lock_as_system(work, row), row.lapses_at
            case.apply("lapse")
            row.lapses_at = None
            case.emit(CaseLapsed, lapsed_at=lapsed_at, record=records.of_step(case.last_step))
        else:
            continue
        handled += 1
    return handled


def _warn_of_lapse(work: Work, row: Case, warnings: int) -> None:
    """Warn the firm that its unused approval will lapse.

    The last warning always leaves two weeks before the lapse, even if it is sent late.
    """
    case = lock_as_system(work, row)
    row.lapse_warnings = warnings
    if row.lapses_at is not None and warnings == len(lapse_warnings(row.lapses_at)):
        row.lapses_at = max(row.lapses_at, lapses_after_warning(work.now))
    case.apply(
        "warn_of_lapse", facts={"due_at": row.lapses_at.isoformat()} if row.lapses_at else {}
    )
    case.emit(LapseWarned, lapses_at=row.lapses_at)
