"""API routes for the active firm's qualifications."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, Contractor, access_to
from services.identity.contract.operations.qualifications import (
    DropQualification,
    ListQualifications,
    StateQualification,
)
from services.identity.contract.types.qualifications import Qualifications, QualificationView

router = resource("firm", *WRITES)


@router.get("/firm/qualifications", summary="List the firm's qualifications, newest first")
async def list_qualifications(
    caller: Annotated[Caller, access_to(ListQualifications, "contractor")],
) -> Qualifications:
    return await caller.call(ListQualifications())


@router.post(
    "/firm/qualifications", status_code=201, summary="Submit a qualification for verification"
)
async def state_qualification(
    caller: Contractor, request: Annotated[StateQualification, from_body(StateQualification)]
) -> QualificationView:
    return await caller.call(request)


@router.delete(
    "/firm/qualifications/{qualification_id}", status_code=204, summary="Withdraw a qualification"
)
async def drop_qualification(caller: Contractor, qualification_id: PathId) -> Response:
    await caller.call(DropQualification(qualification_id=qualification_id))
    return Response(status_code=204)
