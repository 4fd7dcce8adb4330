"""Generates an API route for each order action declared in the contract."""

from typing import Annotated

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller
from gateway.platform.session.access import access_to
from services.cases.contract.types.moves import OrderAction
from services.cases.contract.types.orders import OrderView
from services.chassis.messages import Request
from services.chassis.messages.contracts import declared_in

OPERATIONS = "services.cases.contract.operations"

router = resource("orders", *WRITES)


def _add(move: type[OrderAction]) -> None:
    async def perform(
        caller: Annotated[Caller, access_to(move)],
        request: Annotated[Request[OrderView], from_body(move, "order_id")],
    ) -> OrderView:
        return await caller.call(request)

    router.add_api_route(
        f"/orders/{{order_id}}/actions/{move.action}",
        perform,
        methods=["POST"],
        name=move.operation(),
        summary=(move.__doc__ or "").partition("\n")[0],
    )


for _move in declared_in(OPERATIONS, OrderAction):
    _add(_move)
