"""Optional parts of the staff case page. Each is None if its service is unavailable."""

from __future__ import annotations

from fastapi import Request

from gateway.platform.letter_previews import letter_text
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.operations.decisions import DecideCase
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.case import CaseView
from services.documents.contract.types import LetterText

WRITERS = ("caseworker", "approver", "zone_operator")
FINISHED = "ferdig"
"""The query parameter that names the case which the user has just finished."""


async def proposed_letter(caller: Caller, case: CaseView) -> LetterText | None:
    """Return the letter that approving the proposal would send, if the caller may approve it."""
    if not any(action.name == "decide" and action.enabled for action in case.actions):
        return None
    return await or_none(letter_text(caller, DecideCase(case_id=case.case_id)))


async def finished_case(request: Request, caller: Caller) -> CaseView | None:
    """Return the case that the user finished just before opening this one."""
    case_id = request.query_params.get(FINISHED, "")
    is_id = case_id.replace("-", "").isalnum()
    return await or_none(caller.call(GetCase(case_id=case_id))) if is_id else None
