"""Staff API routes for reviewing, correcting, suspending and merging firms."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response
from pydantic import Field

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.letter_previews import preview_firm_letter
from gateway.platform.session import Caller, access_to, operator
from services.chassis.messages import Message
from services.documents.contract.operations import ListFirmLetters, PreviewFirmLetter
from services.documents.contract.types import DocumentList, FirmDecision
from services.identity.contract.operations.firms import (
    ApproveFirm,
    ApproveFirmName,
    ApproveFirmProfessions,
    CorrectFirm,
    GetFirm,
    LiftSuspension,
    ListFirms,
    MergeFirm,
    RefuseFirmName,
    RefuseFirmProfessions,
    RejectFirm,
    SuspendFirm,
)
from services.identity.contract.types.firms import FirmPage, FirmView

router = resource("operator: firms", *WRITES)
Staff = Annotated[Caller, operator()]
Reader = Annotated[Caller, operator("firm_registrar", "administrator", "auditor")]


@router.get("/operator/firms", summary="List firms by status, longest waiting first")
async def list_firms(caller: Staff, request: Annotated[ListFirms, Query()]) -> FirmPage:
    return await caller.call(request)


@router.get("/operator/firms/{firm_id}", summary="Get a firm")
async def get_firm(caller: Staff, firm_id: PathId) -> FirmView:
    return await caller.call(GetFirm(firm_id=firm_id))


@router.get("/operator/firms/{firm_id}/letters", summary="List a firm's decision letters")
async def list_letters(caller: Reader, firm_id: PathId) -> DocumentList:
    return await caller.call(ListFirmLetters(firm_id=firm_id))


class FirmLetter(Message):
    """A proposed decision about a firm, for previewing its letter."""

    decision: FirmDecision
    words: str = Field(default="", max_length=2000)
    """The reason for the decision, or a note."""


@router.post(
    "/operator/firms/{firm_id}/letter-preview",
    summary="Preview a decision letter as a PDF without sending it",
    response_class=Response,
    responses={
        200: {
            "content": {"application/pdf": {}},
            "description": "The letter as the firm would receive it",
        }
    },
)
async def preview_letter(
    caller: Annotated[Caller, access_to(PreviewFirmLetter)],
    firm_id: PathId,
    letter: Annotated[FirmLetter, from_body(FirmLetter)],
) -> Response:
    return await preview_firm_letter(caller, firm_id, letter.decision, letter.words)


@router.post("/operator/firms/{firm_id}/approve", summary="Approve a firm")
async def approve_firm(
    caller: Annotated[Caller, access_to(ApproveFirm)],
    request: Annotated[ApproveFirm, from_body(ApproveFirm, "firm_id")],
) -> FirmView:
    return await caller.call(request)


@router.post("/operator/firms/{firm_id}/reject", summary="Reject a firm with a reason")
async def reject_firm(
    caller: Annotated[Caller, access_to(RejectFirm)],
    request: Annotated[RejectFirm, from_body(RejectFirm, "firm_id")],
) -> FirmView:
    return await caller.call(request)


@router.post("/operator/firms/{firm_id}/name/approve", summary="Approve a firm's new name")
async def approve_firm_name(
    caller: Annotated[Caller, access_to(ApproveFirmName)],
    request: Annotated[ApproveFirmName, from_body(ApproveFirmName, "firm_id")],
) -> FirmView:
    return await caller.call(request)


@router.post(
    "/operator/firms/{firm_id}/name/refuse", summary="Reject a firm's new name with a reason"
)
async def refuse_firm_name(
    caller: Annotated[Caller, access_to(RefuseFirmName)],
    request: Annotated[RefuseFirmName, from_body(RefuseFirmName, "firm_id")],
) -> FirmView:
    return await caller.call(request)


@router.post(
    "/operator/firms/{firm_id}/professions/approve", summary="Approve a firm's new professions"
)
async def approve_firm_professions(
    caller: Annotated[Caller, access_to(ApproveFirmProfessions)],
    request: Annotated[ApproveFirmProfessions, from_body(ApproveFirmProfessions, "firm_id")],
) -> FirmView:
    return await caller.call(request)


@router.post(
    "/operator/firms/{firm_id}/professions/refuse",
    summary="Reject a firm's new professions with a reason",
)
async def refuse_firm_professions(
    caller: Annotated[Caller, access_to(RefuseFirmProfessions)],
    request: Annotated[RefuseFirmProfessions, from_body(RefuseFirmProfessions, "firm_id")],
) -> FirmView:
    return await caller.call(request)


@router.post("/operator/firms/{firm_id}/suspend", summary="Suspend a firm with a reason")
async def suspend_firm(
    caller: Annotated[Caller, access_to(SuspendFirm)],
    request: Annotated[SuspendFirm, from_body(SuspendFirm, "firm_id")],
) -> FirmView:
    return await caller.call(request)


@router.post("/operator/firms/{firm_id}/lift", summary="Lift a firm's suspension")
async def lift_suspension(
    caller: Annotated[Caller, access_to(LiftSuspension)],
    request: Annotated[LiftSuspension, from_body(LiftSuspension, "firm_id")],
) -> FirmView:
    return await caller.call(request)


@router.patch("/operator/firms/{firm_id}", summary="Correct a firm's name or organisation number")
async def correct_firm(
    caller: Annotated[Caller, access_to(CorrectFirm)],
    request: Annotated[CorrectFirm, from_body(CorrectFirm, "firm_id")],
) -> FirmView:
    return await caller.call(request)


@router.post("/operator/firms/{firm_id}/merge", summary="Merge a firm into another")
async def merge_firm(
    caller: Annotated[Caller, access_to(MergeFirm)],
    request: Annotated[MergeFirm, from_body(MergeFirm, "firm_id")],
) -> FirmView:
    return await caller.call(request)
