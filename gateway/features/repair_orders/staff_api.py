"""Staff API routes for repair orders."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request

from gateway.features.owners.sending import claim_message
from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.labels import LabelledCase, with_labels
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.repair_orders import ListRepairOrders
from services.cases.contract.operations.staff_cases import (
    IssueRepairOrder,
    SendAdvanceNotice,
)

router = resource("operator: cases", *WRITES)

router.forward("GET", "/operator/repair-orders", ListRepairOrders)
router.forward("POST", "/operator/repair-orders/{case_id}/order", IssueRepairOrder)


@router.post("/operator/repair-orders", status_code=201, summary="Send an advance notice")
async def send_advance_notice(
    http: Request,
    caller: Annotated[Caller, access_to(SendAdvanceNotice)],
    request: Annotated[SendAdvanceNotice, STRICT_JSON],
) -> LabelledCase:
    await claim_message(http, caller, request.mobile, request.email)
    return with_labels(await caller.call(request), caller.language)
