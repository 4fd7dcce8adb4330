"""Previews of letters that have not been sent.

For a case, the cases service returns the event that it would publish, and the documents service
renders the letter from it. A letter about a firm needs only the firm and the decision.
"""

from __future__ import annotations

import base64
from typing import Any
from urllib.parse import quote

from fastapi import Response

from gateway.platform.session import Caller
from services.cases.contract.operations.appeals import PrepareAppeal, PreviewAppealLetter
from services.cases.contract.operations.corrected_decisions import (
    CorrectDecision,
    PreviewCorrection,
)
from services.cases.contract.operations.decisions import (
    AnswerStatement,
    DecideCase,
    PreviewDecision,
    PreviewProposal,
    PreviewStatement,
    ProposeDecision,
)
from services.cases.contract.operations.deficiencies import (
    CloseUnanswered,
    PreviewClosing,
    PreviewInformationRequest,
    RequestInformation,
)
from services.cases.contract.operations.sent_letters import AddToLetter, PreviewAddition
from services.cases.contract.types.moves import Move
from services.chassis.messages import Event, Query
from services.documents.contract.operations import (
    PreviewFirmLetter,
    PreviewLetter,
    PreviewLetterText,
)
from services.documents.contract.types import FirmDecision, LetterPreview, LetterText
from services.identity.contract.operations.firms import GetFirm

PREVIEWS: dict[type[Move], type[Query[Any]]] = {
    RequestInformation: PreviewInformationRequest,
    AddToLetter: PreviewAddition,
    ProposeDecision: PreviewProposal,
    DecideCase: PreviewDecision,
    CorrectDecision: PreviewCorrection,
    PrepareAppeal: PreviewAppealLetter,
    AnswerStatement: PreviewStatement,
    CloseUnanswered: PreviewClosing,
}
"""The preview query for each case action that produces a letter."""


async def preview_letter(caller: Caller, move: Move) -> Response:
    """Return an inline PDF of the letter that a case action would send.

    Raises the same errors as the action itself.
    """
    return _shown(await caller.call(PreviewLetter(**await _letter_source(caller, move))))


async def letter_text(caller: Caller, move: Move) -> LetterText:
    """Return the wording of the letter that a case action would send, raising its errors."""
    return await caller.call(PreviewLetterText(**await _letter_source(caller, move)))


async def _letter_source(caller: Caller, move: Move) -> dict[str, Any]:
    event: Event = await caller.call(PREVIEWS[type(move)].model_validate({"move": move}))
    facts = event.model_dump(mode="json")
    return {"case_id": move.case_id, "event": event.type_name(), "facts": facts}


async def preview_firm_letter(
    caller: Caller, firm_id: str, decision: FirmDecision, text: str
) -> Response:
    """Return an inline PDF of the letter for a decision about a firm, with its reason or note."""
    firm = await caller.call(GetFirm(firm_id=firm_id))
    named = {"firm_id": firm_id, "name": firm.name, "orgnr": firm.orgnr}
    return _shown(await caller.call(PreviewFirmLetter(**named, decision=decision, words=text)))


def _shown(letter: LetterPreview) -> Response:
    headers = {
        "Content-Disposition": f"inline; filename*=UTF-8''{quote(letter.filename, safe='')}",
        "Cache-Control": "no-store",
    }
    return Response(base64.b64decode(letter.pdf), headers=headers, media_type="application/pdf")
