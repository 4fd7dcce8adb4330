"""Generates an API route for each order action declared in the contract."""

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.types.moves import OrderAction
from services.chassis.messages.contracts import declared_in

OPERATIONS = "services.cases.contract.operations"

router = resource("orders", *WRITES)


for _move in declared_in(OPERATIONS, OrderAction):
    router.forward("POST", f"/orders/{{order_id}}/actions/{_move.action}", _move)
