"""Staff API routes for zones, and for routing and reassigning cases."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.handling import AssignCases
from services.cases.contract.operations.zones import (
    ListCaseworkers,
    ListZones,
    RouteCase,
    SetZone,
)
from services.cases.contract.types.zones import Zones

router = resource("operator: zones", *WRITES)
Staff = Annotated[Caller, operator()]

router.forward("PUT", "/operator/zones/{code}", SetZone)
router.forward("GET", "/operator/caseworkers", ListCaseworkers)
router.forward("POST", "/cases/hand-over", AssignCases)
router.forward("POST", "/cases/{case_id}/zone", RouteCase)


@router.get("/operator/zones", summary="List zones with their cadastral ranges and polygons")
async def list_zones(caller: Staff) -> Zones:
    return await caller.call(ListZones())
