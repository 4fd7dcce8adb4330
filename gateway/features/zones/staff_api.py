"""Staff API routes for zones, and for routing and reassigning cases."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import from_body
from gateway.platform.api.labels import LabelledCase, with_labels
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.cases.contract.operations.handling import AssignCases
from services.cases.contract.operations.zones import (
    ListCaseworkers,
    ListZones,
    RouteCase,
    SetZone,
)
from services.cases.contract.types.handovers import Handovers
from services.cases.contract.types.zones import Caseworkers, Zones, ZoneSetup

router = resource("operator: zones", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/zones", summary="List zones with their cadastral ranges and polygons")
async def list_zones(caller: Staff) -> Zones:
    return await caller.call(ListZones())


@router.put("/operator/zones/{code}", summary="Create or update a zone")
async def set_zone(
    caller: Annotated[Caller, access_to(SetZone)],
    request: Annotated[SetZone, from_body(SetZone, "code")],
) -> ZoneSetup:
    return await caller.call(request)


@router.get("/operator/caseworkers", summary="List the caseworkers to whom a case can be assigned")
async def list_caseworkers(caller: Staff) -> Caseworkers:
    return await caller.call(ListCaseworkers())


@router.post("/cases/hand-over", summary="Assign several cases to a colleague, or unassign them")
async def assign_cases(
    caller: Annotated[Caller, access_to(AssignCases)],
    request: Annotated[AssignCases, from_body(AssignCases)],
) -> Handovers:
    return await caller.call(request)


@router.post("/cases/{case_id}/zone", summary="Move a case to another zone")
async def route_case(
    caller: Annotated[Caller, access_to(RouteCase)],
    request: Annotated[RouteCase, from_body(RouteCase, "case_id")],
) -> LabelledCase:
    return with_labels(await caller.call(request), caller.language)
