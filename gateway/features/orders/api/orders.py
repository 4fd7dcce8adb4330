"""API routes for ordering work on the public network and listing available time windows."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.labels import LabelledCase, with_labels
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.order_rules import GetOrderRules
from services.cases.contract.operations.orders import (
    GetOrder,
    ListOrderDays,
    ListOrders,
    PlaceOrder,
)
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.operations.urgent_orders import RegisterUrgentOrder
from services.cases.contract.types.enums import OrderKind
from services.cases.contract.types.orders import OrderDays, Orders
from services.chassis.norway import Day

router = resource("orders", *WRITES)

router.forward("GET", "/order-kinds", GetOrderRules, name="list_order_kinds")
router.forward("POST", "/orders/urgent", RegisterUrgentOrder, 201)
router.forward("POST", "/cases/{case_id}/orders", PlaceOrder, 201)
router.forward("GET", "/orders", ListOrders)
router.forward("GET", "/orders/{order_id}", GetOrder)


@router.get(
    "/order-kinds/{kind}/windows",
    summary="List the available days and time windows for an order kind",
)
async def list_order_days(
    caller: Annotated[Caller, access_to(ListOrderDays)],
    kind: OrderKind,
    case_id: Annotated[str, Query(max_length=100)],
    since: Annotated[Day | None, Query(alias="from")] = None,
    to: Day | None = None,
) -> OrderDays:
    return await caller.call(ListOrderDays(kind=kind, case_id=case_id, from_=since, to=to))


@router.post(
    "/cases/{case_id}/actions/order_work",
    summary="Order work for an approved case and return the case",
)
async def order_work(
    caller: Annotated[Caller, access_to(PlaceOrder)],
    request: Annotated[PlaceOrder, from_body(PlaceOrder, "case_id")],
) -> LabelledCase:
    await caller.call(request)
    return with_labels(await caller.call(GetCase(case_id=request.case_id)), caller.language)


@router.get("/cases/{case_id}/orders", summary="List a case's orders by time")
async def list_orders_of_case(
    caller: Annotated[Caller, access_to(GetCase)], case_id: PathId
) -> Orders:
    return Orders(items=(await caller.call(GetCase(case_id=case_id))).orders)
