"""The end of an undecided case that its applicant withdraws, or whose registration staff cancel."""

from __future__ import annotations

from typing import Literal

from services.cases.appeals.steps import cancel_on_appealed_case, handle_on_appealed_case
from services.cases.case import records
from services.cases.case.locked import LockedCase
from services.cases.contract.events.life import CaseWithdrawn
from services.cases.deficiencies import letter


def withdraw(
    case: LockedCase, action: Literal["withdraw", "cancel_registration"], reason: str
) -> None:
    """End the case, and the appeal that it may be. Raises the errors of `LockedCase.apply`."""
    row, is_cancelled = case.row, action == "cancel_registration"
    row.asked_at = None  # an open question no longer needs an answer
    case.apply(action, facts={"reason": reason})
    letter.close(case)
    row.proposal = row.interim_due_at = None
    if row.submitted_at is None:
        case.erase_draft()
    record = records.of_step(case.last_step) if row.submitted_at else None
    case.emit(CaseWithdrawn, record=record, cancelled=is_cancelled)
    if is_cancelled:
        cancel_on_appealed_case(case)
    else:
        handle_on_appealed_case(
            case,
            "withdraw_appeal",
            "withdrawn",
            reason,
            state="withdrawn",
            settled_at=case.work.now,
        )
