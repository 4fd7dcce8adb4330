"""Staff API routes for what is shown beside a case: colleagues and cases on the property."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.context import (
    ListCasesOnProperty,
    ListColleagues,
    ReportPresence,
)
from services.cases.contract.types.context import CasesOnProperty

router = resource("operator: case context", *WRITES)
Staff = Annotated[Caller, operator()]

router.forward("POST", "/cases/{case_id}/presence", ReportPresence)
router.forward("GET", "/operator/colleagues", ListColleagues)


@router.get("/cases/{case_id}/same-property", summary="List other cases on a case's properties")
async def list_cases_on_property(
    caller: Staff, case_id: PathId, limit: Annotated[int, Query(ge=1, le=100)] = 20
) -> CasesOnProperty:
    return await caller.call(ListCasesOnProperty(case_id=case_id, limit=limit))
