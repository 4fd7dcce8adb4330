"""What follows a report that a case's work has started or is completed, and how it is undone."""

from __future__ import annotations

from datetime import datetime

from services.cases.case import obligations
from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.contract.types.completion import built_remark
from services.cases.domain.deadlines import remind_from
from services.cases.domain.transitions.base import APPROVED, TO_BE_BUILT
from services.cases.store import cases, freezes

REPORTS = ("report_start", "deliver_completion")
LAPSE = "lapse_ended"


def before(case: LockedCase) -> dict[str, str]:
    """Return the facts that a report must record, so that `undo` can restore what it ends."""
    return {LAPSE: case.row.lapses_at.isoformat()} if case.row.lapses_at else {}


def await_documentation(case: LockedCase, due_at: datetime) -> None:
    """Make it the firm's turn, and skip the reminder if it would be due immediately."""
    row, work = case.row, case.work
    row.documentation_due_at = freezes.move_out_of_freezes(work.session, row.utility, due_at)
    row.reminded_at = work.now if remind_from(row.documentation_due_at) <= work.now else None
    if row.status == "completion_reported":
        row.expected_by = None
    case.update_turn()


def undo(case: LockedCase, reason: str) -> None:
    """Return the case to its status before the latest report. Raises as `LockedCase.apply` does."""
    row, history = case.row, cases.list_history(case.work.session, case.row.id)[::-1]
    earlier = APPROVED if row.status == "under_construction" else TO_BE_BUILT
    status = next((each.status for each in history if each.status in earlier), "approved")
    case.apply("undo_work_report", outcome=status, facts={"reason": reason})
    row.completed_on = row.reminded_at = row.work_due_at = row.chase_at = None
    case.update_turn()
    obligations.drop_open(case, lambda terms: terms.follows == "completion")
    if status in APPROVED:
        since = [each for each in history if row.decided_at is None or each.at >= row.decided_at]
        ended = [x.facts[LAPSE] for x in since if x.action in REPORTS and LAPSE in x.facts]
        row.started_at, row.lapses_at = None, datetime.fromisoformat(ended[0]) if ended else None


def remark(case: GuardedCase) -> str:
    """Return what the firm last wrote about the completed work."""
    history = cases.list_history(case.work.session, case.row.id) if case.row.completed_on else ()
    steps = ((each.at, each.action, each.facts) for each in history)
    return built_remark(steps, case.after_approval.checklist())
