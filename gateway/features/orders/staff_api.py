"""Staff API route for the utility's order rules."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.order_rules import SetOrderRules
from services.cases.contract.types.orders import OrderRules

router = resource("operator: orders", *WRITES)
Planner = Annotated[Caller, operator("administrator", "zone_operator")]


@router.patch("/operator/order-rules", summary="Set lead times, windows, closed days and crews")
async def set_order_rules(
    caller: Planner, request: Annotated[SetOrderRules, from_body(SetOrderRules)]
) -> OrderRules:
    return await caller.call(request)
