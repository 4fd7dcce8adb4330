"""Staff API routes for paper cases, letters to post and repair orders."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request

from gateway.features.owners.sending import claim_message
from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.staff_cases import (
    CorrectRegistration,
    IssueRepairOrder,
    LinkAppeal,
    ListUnlinkedAppeals,
    RegisterCase,
    SendAdvanceNotice,
)
from services.cases.contract.types.case import CaseView
from services.documents.contract.operations.posting import ListLettersToPost, RecordPosting

router = resource("operator: cases", *WRITES)

router.forward("POST", "/operator/registered-cases", RegisterCase, 201)
router.forward("POST", "/operator/registered-cases/{case_id}/corrections", CorrectRegistration)
router.forward("GET", "/operator/unlinked-appeals", ListUnlinkedAppeals)
router.forward("POST", "/operator/unlinked-appeals/{case_id}/link", LinkAppeal)
router.forward("GET", "/operator/letters-to-post", ListLettersToPost)
router.forward("POST", "/operator/letters-to-post/posting", RecordPosting, 204)
router.forward("POST", "/operator/repair-orders/{case_id}/order", IssueRepairOrder)


@router.post("/operator/repair-orders", status_code=201, summary="Send an advance notice")
async def send_advance_notice(
    http: Request,
    caller: Annotated[Caller, access_to(SendAdvanceNotice)],
    request: Annotated[SendAdvanceNotice, STRICT_JSON],
) -> CaseView:
    await claim_message(http, caller, request.mobile, request.email)
    return await caller.call(request)
