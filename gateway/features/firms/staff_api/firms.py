"""Staff API routes for reviewing, correcting, suspending and merging firms."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response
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

router = resource("operator: firms", *WRITES)
Reader = Annotated[Caller, operator("firm_registrar", "administrator", "auditor")]

router.forward("GET", "/operator/firms", ListFirms)
router.forward("GET", "/operator/firms/{firm_id}", GetFirm, portal="operator")
router.forward("POST", "/operator/firms/{firm_id}/approve", ApproveFirm)
router.forward("POST", "/operator/firms/{firm_id}/reject", RejectFirm)
router.forward("POST", "/operator/firms/{firm_id}/name/approve", ApproveFirmName)
router.forward("POST", "/operator/firms/{firm_id}/name/refuse", RefuseFirmName)
router.forward("POST", "/operator/firms/{firm_id}/professions/approve", ApproveFirmProfessions)
router.forward("POST", "/operator/firms/{firm_id}/professions/refuse", RefuseFirmProfessions)
router.forward("POST", "/operator/firms/{firm_id}/suspend", SuspendFirm)
router.forward("POST", "/operator/firms/{firm_id}/lift", LiftSuspension)
router.forward("PATCH", "/operator/firms/{firm_id}", CorrectFirm)
router.forward("POST", "/operator/firms/{firm_id}/merge", MergeFirm)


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
