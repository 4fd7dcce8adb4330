"""Staff API routes for the utility's order rules and an order's contact."""

from __future__ import annotations

from typing import Annotated

from gateway.features.orders.contacts import contact_request
from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.order_rules import SetOrderRules
from services.cases.contract.operations.orders import GetOrder
from services.identity.contract.operations.firms import GetContact
from services.identity.contract.types.firms import FirmContact

router = resource("operator: orders", *WRITES)

router.forward("PATCH", "/operator/order-rules", SetOrderRules)


@router.get("/operator/orders/{order_id}/contact", summary="Get the firm's contact for an order")
async def get_order_contact(
    caller: Annotated[Caller, access_to(GetContact)], order_id: PathId
) -> FirmContact:
    """Return the person who placed the order, or the firm's own details if there is none."""
    order = await caller.call(GetOrder(order_id=order_id))
    return await caller.call(contact_request(order))
