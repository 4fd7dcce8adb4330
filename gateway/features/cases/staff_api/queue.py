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
from services.cases.contract.types.queue import QueueColumns, QueueCounts, QueueOptions

router = resource("operator: queue", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/queue/counts", summary="Count the cases on each tab and work list")
async def get_queue_counts(caller: Staff) -> QueueCounts:
    return await caller.call(GetQueueCounts())


@router.get("/operator/queue/options", summary="Get your columns and the filters' choices")
async def get_queue_options(caller: Staff) -> QueueOptions:
    return await caller.call(GetQueueOptions())


@router.put("/operator/queue/columns", summary="Choose the columns of your queue")
async def choose_queue_columns(
    caller: Staff, request: Annotated[ChooseQueueColumns, from_body(ChooseQueueColumns)]
) -> QueueColumns:
    return await caller.call(request)


@router.post("/cases/bulk-actions", summary="Take, assign, accept or approve several cases")
async def perform_bulk_action(
    caller: Annotated[Caller, operator("caseworker", "approver")],
    request: Annotated[BulkAction, from_body(BulkAction)],
) -> BulkResults:
    return await bulk_actions.perform(caller, request)
