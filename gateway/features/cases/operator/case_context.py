"""Optional parts of the staff case page. Each is None if its service is unavailable."""

from __future__ import annotations

import asyncio
from typing import Any

from fastapi import Request

from gateway.platform.letter_previews import letter_text
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.operations.context import (
    ListCasesOnProperty,
    ListColleagues,
    ReportPresence,
)
from services.cases.contract.operations.decisions import DecideCase
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.context import Colleagues
from services.documents.contract.types import LetterText

WRITERS = ("caseworker", "approver", "zone_operator")
FINISHED = "ferdig"
"""The query parameter that names the case which the user has just finished."""


async def case_context(request: Request, caller: Caller, case: CaseView) -> dict[str, Any]:
    """Fetch what is shown around a case, and report that the caller has it open."""
    parts = {
        "on_property": or_none(caller.call(ListCasesOnProperty(case_id=case.case_id))),
        "present": or_none(caller.call(ReportPresence(case_id=case.case_id), step="presence")),
        "colleagues": _colleagues(caller),
        "proposed_letter": proposed_letter(caller, case),
        "finished": _finished_case(request, caller),
    }
    return dict(zip(parts, await asyncio.gather(*parts.values()), strict=True))


async def proposed_letter(caller: Caller, case: CaseView) -> LetterText | None:
    """Return the letter that approving the proposal would send, if the caller may approve it."""
    if not any(action.name == "decide" and action.enabled for action in case.actions):
        return None
    return await or_none(letter_text(caller, DecideCase(case_id=case.case_id)))


async def _colleagues(caller: Caller) -> Colleagues | None:
    return await or_none(caller.call(ListColleagues())) if caller.actor.has(*WRITERS) else None


async def _finished_case(request: Request, caller: Caller) -> CaseView | None:
    case_id = request.query_params.get(FINISHED, "")
    is_id = case_id.replace("-", "").isalnum()
    return await or_none(caller.call(GetCase(case_id=case_id))) if is_id else None
