"""Staff API routes for freeze windows (nedetid) and exemptions from them."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.cases.contract.operations.exemptions import GrantExemption, RevokeExemption
from services.cases.contract.operations.freezes import ChangeFreeze, ListFreezes, PlanFreeze
from services.cases.contract.types.exemptions import ExemptionView
from services.cases.contract.types.freezes import FreezeView, FreezeWindows

router = resource("operator: freeze windows", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/freeze-windows", summary="List the utility's freeze windows")
async def list_freezes(caller: Staff) -> FreezeWindows:
    return await caller.call(ListFreezes())


@router.post("/operator/freeze-windows", status_code=201, summary="Schedule a freeze window")
async def plan_freeze(
    caller: Annotated[Caller, access_to(PlanFreeze)],
    request: Annotated[PlanFreeze, from_body(PlanFreeze)],
) -> FreezeView:
    return await caller.call(request)


@router.patch("/operator/freeze-windows/{freeze_id}", summary="Change or cancel a freeze window")
async def change_freeze(
    caller: Annotated[Caller, access_to(ChangeFreeze)],
    request: Annotated[ChangeFreeze, from_body(ChangeFreeze, "freeze_id")],
) -> FreezeView:
    return await caller.call(request)


@router.post(
    "/operator/freeze-windows/{freeze_id}/exemptions",
    status_code=201,
    summary="Exempt a firm or a case from a freeze window",
)
async def grant_exemption(
    caller: Annotated[Caller, access_to(GrantExemption)],
    request: Annotated[GrantExemption, from_body(GrantExemption, "freeze_id")],
) -> ExemptionView:
    return await caller.call(request)


@router.delete(
    "/operator/exemptions/{exemption_id}", status_code=204, summary="Revoke an exemption"
)
async def revoke_exemption(
    caller: Annotated[Caller, access_to(RevokeExemption)], exemption_id: PathId
) -> Response:
    await caller.call(RevokeExemption(exemption_id=exemption_id))
    return Response(status_code=204)
