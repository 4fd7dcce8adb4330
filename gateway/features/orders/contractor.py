"""Contractor portal pages for placing, viewing and changing orders of work on the network."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any

from fastapi import Query, Request, Response

from gateway.features.orders.turn_on import following_turn_on
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, Contractor
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.operations.order_rules import GetOrderRules
from services.cases.contract.operations.orders import (
    CancelOrder,
    ChangeOrder,
    GetOrder,
    ListOrderDays,
    ListOrders,
    PlaceOrder,
    ReportTold,
)
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.moves import OrderAction
from services.cases.contract.types.orders import OrderView
from services.chassis.norway import show_phone
from services.identity.contract.operations.qualifications import GetApplicant

router = contractor_pages()


@router.get("/saker/{case_id}/bestill")
async def show_new_order(
    request: Request,
    caller: Contractor,
    case_id: str,
    kind: Annotated[str, Query(alias="type", max_length=40)] = "",
) -> Response:
    """Show the order kinds, then the available days and time windows for the chosen kind.

    A water shut-off form also asks when to turn the water back on.
    """
    case, rules = await asyncio.gather(
        caller.call(GetCase(case_id=case_id)), caller.call(GetOrderRules())
    )
    kinds = [each for each in rules.kinds if each.offered and each.kind in case.order_kinds]
    chosen = next((each for each in kinds if each.kind == kind), None)
    offer = offer_on = catalogue = None
    if chosen:
        catalogue = await or_none(caller.call(ListCaseTypes(utility=caller.utility)))
        offer = await caller.call(ListOrderDays(kind=chosen.kind, case_id=case_id))
    if chosen and chosen.kind == "shut_off" and any(each.kind == "turn_on" for each in kinds):
        offer_on = await caller.call(ListOrderDays(kind="turn_on", case_id=case_id))
    return await page(
        request,
        caller,
        "contractor/order_new.html",
        case=case,
        kinds=kinds,
        chosen=chosen,
        days=offer.items if offer else [],
        days_on=offer_on.items if offer_on else [],
        offer=offer,
        offer_on=offer_on,
        offered_types=[each.code for each in catalogue.items] if catalogue else [],
        on_site=await _on_site(caller, case) if chosen else "",
    )


async def _on_site(caller: Caller, case: CaseView) -> str:
    """Suggest who meets the crew: as in the case's latest order, else the user and their mobile."""
    if earlier := [order.details.on_site for order in case.orders if order.details.on_site]:
        return earlier[-1]
    applicant = await or_none(caller.call(GetApplicant()))
    mobile = show_phone(applicant.mobile) if applicant and applicant.mobile else ""
    return f"{caller.actor.name} {mobile}"


FIELDS = {
    "wanted": "window",
    "turn_on": "window_on",
    "details.affected": "affected",
    "details.permit": "permit",
    "details.fee": "fee",
    "details.description": "description",
    "details.on_site": "on_site",
}
"""Maps the service's field names to the form's, where they differ."""


@router.post("/saker/{case_id}/bestill")
@on_refusal(show_new_order, **FIELDS)
async def place_order(
    request: Request,
    caller: Contractor,
    case_id: str,
    kind: Annotated[str, Query(alias="type", max_length=40)] = "",
) -> Response:
    form = await read_form(request)
    order = await submit(
        request,
        caller,
        PlaceOrder,
        case_id=case_id,
        kind=kind,
        wanted=_chosen_time(form),
        urgent=form.text("urgent") == "yes",
        details=_details(form),
        radius_metres=form.text("radius_metres") or None,
        turn_on=_wanted(form.text("window_on")),
    )
    return redirect(f"/bestillinger/{order.order_id}")


def _chosen_time(form: PostedForm) -> dict[str, str] | None:
    """Read the day and the time. A form that an earlier release rendered has both in `window`."""
    day, window = form.text("day"), form.text("window")
    return _wanted(f"{day}T{window}" if day and window else window)


def _wanted(value: str) -> dict[str, str] | None:
    """Split a value like `2026-12-22T08:00` into a date and the start of a time window."""
    day, _, begins = value.partition("T")
    return {"date": day, "from": begins} if day else None


def _details(form: PostedForm) -> dict[str, Any]:
    return {
        **form.texts("description", "dimension", "on_site"),
        "plans_unchanged": form.text("plans", "yes") == "yes",
        **_answers(form),
    }


def _answers(form: PostedForm) -> dict[str, Any]:
    """Read an order's prerequisites from the form: permit, fee and affected residents."""
    affected = {"who": form.text("affected"), "told_by": form.text("told_by", "firm")}
    answers: dict[str, Any] = {name: form.text(name) for name in ("permit", "fee")}
    answers["affected"] = affected if affected["who"] else None
    return {name: answer for name, answer in answers.items() if answer}


@router.get("/bestillinger")
async def list_orders(request: Request, caller: Contractor, cursor: str = "") -> Response:
    """List the firm's orders: those not yet scheduled, then the latest first."""
    found = await caller.call(ListOrders(cursor=cursor, latest_first=True))
    return await page(request, caller, "contractor/orders.html", found=found)


@router.get("/bestillinger/{order_id}")
async def show_order(request: Request, caller: Contractor, order_id: str) -> Response:
    """Show an order with alternative time windows and any prerequisites still unanswered."""
    order = await caller.call(GetOrder(order_id=order_id))
    case = await or_none(caller.call(GetCase(case_id=order.case.case_id)))
    turn_on = following_turn_on(order, case.orders if case else [])
    days, days_on, asks = None, None, []
    if _may_change(order):
        query = ListOrderDays(kind=order.kind, case_id=order.case.case_id)
        days, rules = await asyncio.gather(
            or_none(caller.call(query)), caller.call(GetOrderRules())
        )
        rule = next(each for each in rules.kinds if each.kind == order.kind)
        asks = [name for name in rule.asks if getattr(order.details, name) is None]
        if turn_on and turn_on.window and len(turn_on.outage_ids) == 1 and _may_change(turn_on):
            days_on = await or_none(caller.call(query.model_copy(update={"kind": "turn_on"})))
    return await page(
        request,
        caller,
        "contractor/order.html",
        order=order,
        case=case,
        turn_on=turn_on,
        days=days.items if days else [],
        days_on=days_on.items if days_on else [],
        asks=asks,
    )


def _may_change(order: OrderView) -> bool:
    return any(action.name == "change" and action.enabled for action in order.actions)


MOVES: dict[str, type[OrderAction]] = {
    move.action: move for move in (ChangeOrder, CancelOrder, ReportTold)
}


@router.post("/bestillinger/{order_id}/{move}")
@on_refusal(show_order, **FIELDS)
async def move_order(request: Request, caller: Contractor, order_id: str, move: str) -> Response:
    """Change or cancel an order, or confirm that the affected residents were notified."""
    if move not in MOVES:
        raise PageNotFound
    form = await read_form(request)
    fields: dict[str, Any] = {}
    if move == "change":
        fields["wanted"] = _chosen_time(form)
        if "window_on" in form.names():
            fields["turn_on"] = _wanted(form.text("window_on")) or {}
        if answers := _answers(form):
            order = await caller.call(GetOrder(order_id=order_id))
            fields["details"] = {**order.details.model_dump(), **answers}
    elif move == "cancel":
        fields |= form.texts("reason")
    await submit(request, caller, MOVES[move], order_id=order_id, **fields)
    return redirect(f"/bestillinger/{order_id}")
