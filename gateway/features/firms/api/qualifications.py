"""API routes for the active firm's qualifications."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.identity.contract.operations.qualifications import (
    DropQualification,
    ListQualifications,
    StateQualification,
)
from services.identity.contract.types.qualifications import Qualifications

router = resource("firm", *WRITES)

router.forward("POST", "/firm/qualifications", StateQualification, 201)
router.forward("DELETE", "/firm/qualifications/{qualification_id}", DropQualification, 204)


@router.get("/firm/qualifications", summary="List the firm's qualifications, newest first")
async def list_qualifications(
    caller: Annotated[Caller, access_to(ListQualifications, "contractor")],
) -> Qualifications:
    return await caller.call(ListQualifications())
