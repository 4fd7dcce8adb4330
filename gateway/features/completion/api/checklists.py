"""API routes for a case's final documentation checklist."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.completion import (
    CheckItem,
    DeliverItem,
    GetChecklist,
    ListOwedDocumentation,
    ListUncheckedDocumentation,
    OrderCompletionLetter,
    TakeBackFile,
)
from services.cases.contract.types.completion import (
    Checklist,
)

router = resource("final documentation", *WRITES)

router.forward("GET", "/cases/{case_id}/checklist", GetChecklist)
router.forward("GET", "/owed-documentation", ListOwedDocumentation)
router.forward("GET", "/operator/unchecked-documentation", ListUncheckedDocumentation)
router.forward("POST", "/cases/{case_id}/checklist/{item}/take-back", TakeBackFile)
router.forward("POST", "/cases/{case_id}/checklist/{item}/check", CheckItem)
router.forward("POST", "/cases/{case_id}/completion-letter", OrderCompletionLetter)


@router.post("/cases/{case_id}/checklist/{item}", summary="Deliver a checklist item")
async def deliver_item(
    caller: Annotated[Caller, access_to(DeliverItem)],
    request: Annotated[DeliverItem, from_body(DeliverItem, "case_id", "item")],
) -> Checklist:
    return await caller.call_with_retry(request, "DocumentNotReady")
