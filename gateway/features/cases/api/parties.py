"""API routes for the firms that are parties to a case, its contact person, and transfers."""

from __future__ import annotations

from typing import Annotated, Literal

from fastapi import Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.labels import LabelledCase, with_labels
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
from services.cases.contract.types.parties import FirmPeople, FormerCases, Invitations

router = resource("parties", *WRITES)


@router.post("/cases/{case_id}/parties", status_code=201, summary="Invite another firm to a case")
async def invite_party(
    caller: Annotated[Caller, access_to(InviteParty)],
    request: Annotated[InviteParty, from_body(InviteParty, "case_id")],
) -> LabelledCase:
    return with_labels(await caller.call(request), caller.language)


@router.post(
    "/parties/{party_id}/end", status_code=204, summary="Leave a case or remove a firm from it"
)
async def end_party(caller: Annotated[Caller, access_to(EndParty)], party_id: PathId) -> Response:
    await caller.call(EndParty(party_id=party_id))
    return Response(status_code=204)


@router.get("/case-invitations", summary="List the firm's case invitations")
async def list_case_invitations(
    caller: Annotated[Caller, access_to(ListInvitations)],
) -> Invitations:
    return await caller.call(ListInvitations())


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


@router.post("/cases/{case_id}/contact", summary="Become the firm's contact on a case")
async def take_contact(
    caller: Annotated[Caller, access_to(TakeContact)], case_id: PathId
) -> LabelledCase:
    return with_labels(await caller.call(TakeContact(case_id=case_id)), caller.language)


@router.put("/cases/{case_id}/own-reference", summary="Set the firm's own reference on a case")
async def set_own_reference(
    caller: Annotated[Caller, access_to(SetOwnReference)],
    request: Annotated[SetOwnReference, from_body(SetOwnReference, "case_id")],
) -> LabelledCase:
    return with_labels(await caller.call(request), caller.language)


@router.post("/cases/{case_id}/transfer", summary="Transfer a case to another firm")
async def transfer_case(
    caller: Annotated[Caller, access_to(TransferCase)],
    request: Annotated[TransferCase, from_body(TransferCase, "case_id")],
) -> LabelledCase:
    return with_labels(await caller.call(request), caller.language)


@router.get("/cases/{case_id}/firm-people", summary="List the users who can be a case's contact")
async def list_firm_people(
    caller: Annotated[Caller, access_to(ListFirmPeople)], case_id: PathId
) -> FirmPeople:
    return await caller.call(ListFirmPeople(case_id=case_id))


@router.put("/cases/{case_id}/contact", summary="Replace the firm's contact on a case")
async def replace_contact(
    caller: Annotated[Caller, access_to(ReplaceContact)],
    request: Annotated[ReplaceContact, from_body(ReplaceContact, "case_id")],
) -> LabelledCase:
    return with_labels(await caller.call(request), caller.language)


@router.patch("/parties/{party_id}", summary="Correct a firm's role and rights on a case")
async def correct_party(
    caller: Annotated[Caller, access_to(CorrectParty)],
    request: Annotated[CorrectParty, from_body(CorrectParty, "party_id")],
) -> LabelledCase:
    return with_labels(await caller.call(request), caller.language)


@router.get("/former-cases", summary="List cases transferred to another firm")
async def list_former_cases(caller: Annotated[Caller, access_to(ListFormerCases)]) -> FormerCases:
    return await caller.call(ListFormerCases())
