"""Staff API routes for what is shown beside a case: colleagues and cases on the property."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.context import (
    ListCasesOnProperty,
    ListColleagues,
    ReportPresence,
)
from services.cases.contract.types.context import CasesOnProperty, Colleagues

router = resource("operator: case context", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/cases/{case_id}/same-property", summary="List other cases on a case's properties")
async def list_cases_on_property(
    caller: Staff, case_id: PathId, limit: Annotated[int, Query(ge=1, le=100)] = 20
) -> CasesOnProperty:
    return await caller.call(ListCasesOnProperty(case_id=case_id, limit=limit))


@router.post("/cases/{case_id}/presence", summary="Report a case as open, and list who else has it")
async def report_presence(
    caller: Staff, request: Annotated[ReportPresence, from_body(ReportPresence, "case_id")]
) -> Colleagues:
    return await caller.call(request)


@router.get("/operator/colleagues", summary="List the colleagues that a note can mention")
async def list_colleagues(caller: Staff) -> Colleagues:
    return await caller.call(ListColleagues())
