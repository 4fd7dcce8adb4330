"""API routes for a case's final documentation checklist."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.labels import LabelledCase, with_labels
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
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
    OwedDocumentations,
    UncheckedDocumentations,
)

router = resource("final documentation", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get(
    "/cases/{case_id}/checklist",
    summary="Get the checklist that a case must complete before closing",
)
async def get_checklist(
    caller: Annotated[Caller, access_to(GetChecklist)], case_id: PathId
) -> Checklist:
    return await caller.call(GetChecklist(case_id=case_id))


@router.get("/owed-documentation", summary="List missing final documentation, soonest due first")
async def list_owed_documentation(
    caller: Annotated[Caller, access_to(ListOwedDocumentation)],
    request: Annotated[ListOwedDocumentation, Query()],
) -> OwedDocumentations:
    return await caller.call(request)


@router.get(
    "/operator/unchecked-documentation",
    summary="List unreviewed documentation, longest waiting first",
)
async def list_unchecked_documentation(
    caller: Staff, request: Annotated[ListUncheckedDocumentation, Query()]
) -> UncheckedDocumentations:
    return await caller.call(request)


@router.post("/cases/{case_id}/checklist/{item}", summary="Deliver a checklist item")
async def deliver_item(
    caller: Annotated[Caller, access_to(DeliverItem)],
    request: Annotated[DeliverItem, from_body(DeliverItem, "case_id", "item")],
) -> Checklist:
    return await caller.call_with_retry(request, "DocumentNotReady")


@router.post(
    "/cases/{case_id}/checklist/{item}/take-back", summary="Withdraw a file from a checklist item"
)
async def take_back_file(
    caller: Annotated[Caller, access_to(TakeBackFile)],
    request: Annotated[TakeBackFile, from_body(TakeBackFile, "case_id", "item")],
) -> Checklist:
    return await caller.call(request)


@router.post(
    "/cases/{case_id}/checklist/{item}/check", summary="Approve or return a checklist item"
)
async def check_item(
    caller: Annotated[Caller, access_to(CheckItem)],
    request: Annotated[CheckItem, from_body(CheckItem, "case_id", "item")],
) -> Checklist:
    return await caller.call(request)


@router.post("/cases/{case_id}/completion-letter", summary="Order a missing completion letter")
async def order_completion_letter(
    caller: Annotated[Caller, access_to(OrderCompletionLetter)], case_id: PathId
) -> LabelledCase:
    return with_labels(await caller.call(OrderCompletionLetter(case_id=case_id)), caller.language)
