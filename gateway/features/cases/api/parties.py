"""API routes for the firms that are parties to a case, its contact person, and transfers."""

from __future__ import annotations

from typing import Annotated, Literal

from fastapi import Response

from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.corrections import (
    CorrectParty,
    ListFirmPeople,
    ReplaceContact,
)
from services.cases.contract.operations.parties import (
    AnswerInvitation,
    EndParty,
    InviteParty,
    ListFormerCases,
    ListInvitations,
    SetOwnReference,
    TakeContact,
    TransferCase,
)

router = resource("parties", *WRITES)

router.forward("POST", "/cases/{case_id}/parties", InviteParty, 201)
router.forward("POST", "/parties/{party_id}/end", EndParty, 204)
router.forward("GET", "/case-invitations", ListInvitations, name="list_case_invitations")
router.forward("POST", "/cases/{case_id}/contact", TakeContact)
router.forward("PUT", "/cases/{case_id}/own-reference", SetOwnReference)
router.forward("POST", "/cases/{case_id}/transfer", TransferCase)
router.forward("GET", "/cases/{case_id}/firm-people", ListFirmPeople)
router.forward("PUT", "/cases/{case_id}/contact", ReplaceContact)
router.forward("PATCH", "/parties/{party_id}", CorrectParty)
router.forward("GET", "/former-cases", ListFormerCases)


@router.post(
    "/case-invitations/{party_id}/{answer}",
    status_code=204,
    summary="Accept or decline a case invitation",
)
async def answer_case_invitation(
    caller: Annotated[Caller, access_to(AnswerInvitation)],
    party_id: PathId,
    answer: Literal["accept", "decline"],
) -> Response:
    await caller.call(AnswerInvitation(party_id=party_id, accept=answer == "accept"))
    return Response(status_code=204)
