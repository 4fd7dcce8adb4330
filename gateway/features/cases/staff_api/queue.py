"""Staff API routes for the queue: counts, columns and bulk actions."""

from __future__ import annotations

from typing import Annotated

from gateway.features.cases import bulk_actions
from gateway.features.cases.bulk_actions import BulkAction, BulkResults
from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.queue import (
    ChooseQueueColumns,
    GetQueueCounts,
    GetQueueOptions,
)

router = resource("operator: queue", *WRITES)

router.forward("GET", "/operator/queue/counts", GetQueueCounts)
router.forward("GET", "/operator/queue/options", GetQueueOptions)
router.forward("PUT", "/operator/queue/columns", ChooseQueueColumns)


@router.post("/cases/bulk-actions", summary="Take, assign, accept or approve several cases")
async def perform_bulk_action(
    caller: Annotated[Caller, operator("caseworker", "approver")],
    request: Annotated[BulkAction, from_body(BulkAction)],
) -> BulkResults:
    return await bulk_actions.perform(caller, request)
