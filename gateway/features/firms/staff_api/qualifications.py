"""Staff API routes for reviewing firms' qualifications."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.identity.contract.operations.qualifications import (
    ListQualifications,
    RefuseQualification,
    VerifyQualification,
)
from services.identity.contract.types.qualifications import Qualifications, QualificationView

router = resource("operator: firms", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get(
    "/operator/qualifications", summary="List pending qualifications, oldest first, or one firm's"
)
async def list_firms_qualifications(
    caller: Staff, request: Annotated[ListQualifications, Query()]
) -> Qualifications:
    return await caller.call(request)


@router.post("/operator/qualifications/{qualification_id}/verify", summary="Verify a qualification")
async def verify_qualification(
    caller: Annotated[Caller, access_to(VerifyQualification)], qualification_id: PathId
) -> QualificationView:
    return await caller.call(VerifyQualification(qualification_id=qualification_id))


@router.post(
    "/operator/qualifications/{qualification_id}/refuse",
    summary="Reject a qualification with a reason",
)
async def refuse_qualification(
    caller: Annotated[Caller, access_to(RefuseQualification)],
    request: Annotated[RefuseQualification, from_body(RefuseQualification, "qualification_id")],
) -> QualificationView:
    return await caller.call(request)
