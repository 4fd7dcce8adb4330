"""Operator portal pages for the weekly order schedule, order actions and checklist review."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from datetime import date
from typing import Annotated, Any

from fastapi import Query, Request, Response

from gateway.features.cases.operator.case import case_page
from gateway.features.orders.contacts import contacts_of, number_to_call, route_url
from gateway.features.orders.notices import notice_of
from gateway.features.orders.turn_on import following_turn_on, preceding_shut_off
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, access_to, operator
from gateway.ui.agenda import WORKING_DAYS, Week, in_pairs
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit
from gateway.ui.page import local_path, modules_off, page, redirect
from gateway.ui.routes import operator_pages
from gateway.ui.water_left_off import places_left_off
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.operations.completion import CheckItem
from services.cases.contract.operations.order_rules import GetOrderRules
from services.cases.contract.operations.orders import (
    AcceptOrder,
    CompleteOrder,
    GetOrder,
    ListOrders,
    MoveOrder,
    PostponeOrder,
    RejectOrder,
    ReopenOrder,
    ReportFault,
    ReportWastedTrip,
    StartOrder,
)
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.operations.zones import ListZones
from services.cases.contract.types.moves import OrderAction
from services.cases.contract.types.orders import Crew, OrderView
from services.chassis.norway import Day, is_working_day

router = operator_pages()
Staff = Annotated[Caller, operator()]
Planner = Annotated[Caller, operator("zone_operator", "duty_officer")]
Checker = Annotated[Caller, access_to(CheckItem)]
WAITING = ("sent", "postponed")
CANCELLED_STATUSES = ("rejected", "cancelled")
NO_CREW = ("", "")
Cell = tuple[str, str, date]
"""A schedule cell's key: zone, crew name and day. Crew names are unique only within a zone."""


@router.get("/bestillinger")
async def show_week(
    request: Request,
    caller: Staff,
    uke: Annotated[Day | None, Query()] = None,
    sone: Annotated[str, Query(max_length=40)] = "",
) -> Response:
    """Show urgent and unanswered orders, then the week's schedule by crew.

    `uke` is any date in the week. Weekend days appear only if they have orders.
    """
    week = Week.of(uke)
    water_off, placed, waiting, rules, zones, calendar = await asyncio.gather(
        all_orders(caller, water_off=True, zone=sone),
        all_orders(caller, from_=week.monday, to=week.sunday, zone=sone),
        all_orders(caller, status=list(WAITING), zone=sone),
        caller.call(GetOrderRules()),
        caller.call(ListZones(outlines=False)),
        caller.call(GetCalendar(from_=week.monday, to=week.sunday, zone=sone)),
    )
    crews = [crew for crew in rules.crews if sone in {"", crew.zone}]
    rows = _rows([each for each in placed if each.status not in CANCELLED_STATUSES], crews)
    busy = {day for _, _, day in rows}
    days = [day for day in week.days if day.weekday() < WORKING_DAYS or day in busy]
    return await page(
        request,
        caller,
        "operator/orders.html",
        week=week,
        days=days,
        water_off=water_off,
        left_off=await places_left_off(caller, modules_off(request, caller)),
        closed=[day for day in days if not is_working_day(day, rules.closed)],
        waiting=in_pairs(waiting + [x for x in placed if not x.window and x not in waiting]),
        rows=rows,
        crews=crews,
        zones=zones.items,
        zone_names={each.code: each.name for each in zones.items},
        zone=sone,
        starts=[entry for entry in calendar.items if entry.kind == "start"],
    )


async def all_orders(caller: Caller, **wanted: Any) -> list[OrderView]:
    """Fetch the matching orders across pages, up to 500."""
    found: list[OrderView] = []
    cursor: str | None = ""
    while cursor is not None and len(found) < 500:
        some = await caller.call(ListOrders(**wanted, cursor=cursor, limit=100))
        found += some.items
        cursor = some.next
    return found


def _rows(orders: list[OrderView], crews: list[Crew]) -> dict[Cell, list[OrderView]]:
    """Group orders by crew and day. Those with no crew or a deleted one go under `NO_CREW`."""
    shown = {(crew.zone, crew.name) for crew in crews}
    cells: defaultdict[Cell, list[OrderView]] = defaultdict(list)
    for order in orders:
        if order.window:
            whose = (order.zone, order.crew)
            zone, crew = whose if whose in shown else NO_CREW
            cells[zone, crew, order.window.day].append(order)
    return dict(cells)


@router.get("/bestillinger/{order_id}")
async def show_order(
    request: Request,
    caller: Staff,
    order_id: str,
    dag: Annotated[Day | None, Query()] = None,
    lag: Annotated[str, Query(max_length=20)] = "",
) -> Response:
    """Show an order and its actions. `dag` and `lag` fill in a move from the week plan."""
    order, rules = await asyncio.gather(
        caller.call(GetOrder(order_id=order_id)), caller.call(GetOrderRules())
    )
    crews = [crew for crew in rules.crews if crew.zone == order.zone]
    is_paired = order.kind in ("shut_off", "turn_on")
    placed = (await or_none(_orders_of_case(caller, order)) if is_paired else None) or []
    is_shut_off = order.kind == "shut_off" and order.status == "done"
    left_off = await all_orders(caller, water_off=True, zone=order.zone) if is_shut_off else []
    return await page(
        request,
        caller,
        "operator/order.html",
        order=order,
        turn_on=following_turn_on(order, placed),
        notices=await notice_of(caller, preceding_shut_off(order, placed) or order),
        lacks_turn_on=any(each.order_id == order_id for each in left_off),
        wanted_day=dag,
        wanted_crew=lag,
        crews=crews,
        contact=(await contacts_of(caller, [order])).get(order.order_id),
        number_to_call=number_to_call,
        route_url=route_url,
    )


async def _orders_of_case(caller: Caller, order: OrderView) -> list[OrderView]:
    if order.case.number:
        return (await caller.call(GetCase(case_id=order.case.case_id))).orders
    return await all_orders(caller, case_id=order.case.case_id)  # staff cannot open a draft


MOVES: dict[str, type[OrderAction]] = {
    move.action: move
    for move in (
        AcceptOrder,
        MoveOrder,
        RejectOrder,
        StartOrder,
        CompleteOrder,
        ReportFault,
        ReopenOrder,
        PostponeOrder,
        ReportWastedTrip,
    )
}
MOVES_WITHOUT_REASON = ("accept", "start")
MOVES_WITH_NOTE = ("complete", "report_fault")
CHECKED = {"approve": True, "return": False, "undo": None}
"""Maps each review button to the checklist item's `approved` value."""


@router.post("/bestillinger/{order_id}/{move}")
@on_refusal(
    show_order,
    **{"wanted.date": "day", "wanted.from": "from", "wanted.to": "to"},
)
async def move_order(request: Request, caller: Planner, order_id: str, move: str) -> Response:
    """Perform a staff action on an order."""
    if move not in MOVES:
        raise PageNotFound
    form = await read_form(request)
    fields: dict[str, Any] = {} if move in MOVES_WITHOUT_REASON else form.texts("reason")
    if move == "move":
        fields |= {"wanted": _wanted(form), "crew": form.text("crew")}
    if move in MOVES_WITH_NOTE:
        fields["internal_note"] = form.text("internal_note")
    await submit(request, caller, MOVES[move], order_id=order_id, **fields)
    return redirect(local_path(form.text("til"), f"/bestillinger/{order_id}"))


def _wanted(form: PostedForm) -> dict[str, str | None]:
    return {
        "date": form.text("day"),
        "from": form.text("from") or None,
        "to": form.text("to") or None,
    }


@router.post("/saker/{case_id}/kontroll/{item}")
@on_refusal(case_page)
async def check_item(request: Request, caller: Checker, case_id: str, item: str) -> Response:
    """Approve or return a checklist item, or undo its review."""
    form = await read_form(request)
    await submit(
        request,
        caller,
        CheckItem,
        case_id=case_id,
        item=item,
        approved=CHECKED.get(form.text("go"), False),
        reason=form.text("reason"),
    )
    return redirect(f"/saker/{case_id}#del-{item}")
