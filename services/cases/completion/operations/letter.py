"""Orders a completion letter for a case that was closed before such letters existed."""

from __future__ import annotations

from services.cases.case import completion_letter
from services.cases.case.locked import LockedCase
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.operations.completion import OrderCompletionLetter
from services.cases.contract.party_errors import NotYourPart
from services.cases.contract.readers import FIRM_CORRESPONDENTS
from services.cases.contract.types.case import CaseView
from services.cases.store import access, cases
from services.chassis.db.work import Work


def order_completion_letter(request: OrderCompletionLetter, work: Work) -> CaseView:
    """Order the letter, once. Raises CaseNotFound, NotYourPart, RoleMissing, ActionNotOpen."""
    case = LockedCase.load(work, request.case_id)
    row = case.row
    if access.access_level_of(row, work.actor) == "read":
        raise NotYourPart(standing="read")
    work.actor.ensure_role(*FIRM_CORRESPONDENTS)
    closing = cases.find_last_closing(work.session, row.id) if row.is_completed else None
    if closing is None:
        raise ActionNotOpen(action="order_completion_letter", status=row.status, reason="status")
    if row.completion_letter_at is None:
        completion_letter.order_after(case, closing)
    return case.view()
