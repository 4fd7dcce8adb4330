"""Staff API routes for standard texts and review checklists."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.cases.contract.operations.standard_texts import (
    AddStandardText,
    ChangeStandardText,
    GetCaseTexts,
    GetStandardText,
    ListStandardTexts,
    RestoreStandardText,
    RetireStandardText,
)
from services.cases.contract.types.standard_texts import CaseTexts, StandardTexts, StandardTextView

router = resource("operator: standard texts", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/standard-texts", summary="List standard texts, by case type or kind")
async def list_standard_texts(
    caller: Annotated[Caller, access_to(ListStandardTexts)],
    request: Annotated[ListStandardTexts, Query()],
) -> StandardTexts:
    return await caller.call(request)


@router.post("/operator/standard-texts", summary="Add a standard text", status_code=201)
async def add_standard_text(
    caller: Annotated[Caller, access_to(AddStandardText)],
    request: Annotated[AddStandardText, from_body(AddStandardText)],
) -> StandardTextView:
    return await caller.call(request)


@router.get("/operator/standard-texts/{text_id}", summary="Get a standard text")
async def get_standard_text(
    caller: Annotated[Caller, access_to(GetStandardText)], text_id: PathId
) -> StandardTextView:
    return await caller.call(GetStandardText(text_id=text_id))


@router.put("/operator/standard-texts/{text_id}", summary="Replace a standard text's content")
async def change_standard_text(
    caller: Annotated[Caller, access_to(ChangeStandardText)],
    request: Annotated[ChangeStandardText, from_body(ChangeStandardText, "text_id")],
) -> StandardTextView:
    return await caller.call(request)


@router.post("/operator/standard-texts/{text_id}/retire", summary="Stop offering a standard text")
async def retire_standard_text(
    caller: Annotated[Caller, access_to(RetireStandardText)], text_id: PathId
) -> StandardTextView:
    return await caller.call(RetireStandardText(text_id=text_id))


@router.post("/operator/standard-texts/{text_id}/restore", summary="Offer a retired text again")
async def restore_standard_text(
    caller: Annotated[Caller, access_to(RestoreStandardText)], text_id: PathId
) -> StandardTextView:
    return await caller.call(RestoreStandardText(text_id=text_id))


@router.get(
    "/cases/{case_id}/standard-texts",
    summary="Get a case's review checklist and standard texts, with placeholders replaced",
)
async def get_case_texts(caller: Staff, case_id: PathId) -> CaseTexts:
    return await caller.call(GetCaseTexts(case_id=case_id))
