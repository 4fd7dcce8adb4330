"""The shut-off form offers only what will be accepted, and confirms the turn-on ordered with it."""

from __future__ import annotations

import re
from datetime import date, datetime, time, timedelta

import pytest
from httpx import AsyncClient

from gateway.features.orders.turn_on import following_turn_on, preceding_shut_off
from gateway.platform.rpc import RemoteRefusal
from gateway.ui.agenda import in_pairs
from services.cases.contract.operations.order_rules import GetOrderRules
from services.cases.contract.operations.orders import (
    ChangeOrder,
    GetOrder,
    ListOrderDays,
    PlaceOrder,
)
from services.cases.contract.types.orders import FreeWindow, OrderDay, OrderDays, OrderRules
from services.chassis.clock import OSLO
from services.chassis.messages import FieldError
from services.identity.contract.operations.qualifications import GetApplicant
from services.identity.contract.types.qualifications import Applicant
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.features.orders.test_order_pages import KINDS, MONDAY, order
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
FORM = "/saker/case-1/bestill?type=shut_off"
TUESDAY, WEDNESDAY = MONDAY + timedelta(days=1), MONDAY + timedelta(days=2)


def days(*offered: date) -> OrderDays:
    windows = [FreeWindow(from_=time(8), to=time(10), free=True)]
    by = datetime(2026, 9, 1, 10, tzinfo=OSLO)
    items = [OrderDay(day=day, order_by=by, windows=windows) for day in offered]
    return OrderDays(earliest=offered[0], items=items)


@pytest.fixture(autouse=True)
def _case(bus: Bus) -> None:
    show_case(bus, order_kinds=["shut_off", "turn_on"])
    bus.open_session("kari", KARI)
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))
    offered = {"shut_off": days(TUESDAY, WEDNESDAY), "turn_on": days(MONDAY, TUESDAY, WEDNESDAY)}
    bus.answer(ListOrderDays, lambda asked: offered[asked.kind])


async def test_contact_is_prefilled_with_the_users_mobile(client: AsyncClient, bus: Bus) -> None:
    bus.answer(GetApplicant, Applicant(mobile="+4790000001"))
    page = (await client.get(FORM, headers=by_cookie("kari"))).text
    [value] = re.findall(r'name="on_site" type="text" value="([^"]*)"', page)
    assert value.startswith(KARI.name)
    assert re.sub(r"\D", "", value) == "90000001"


async def test_no_turn_on_is_offered_before_the_first_shut_off(client: AsyncClient) -> None:
    page = (await client.get(FORM, headers=by_cookie("kari"))).text
    assert re.findall(r'<option value="([^"]+)T', page) == [str(TUESDAY), str(WEDNESDAY)]


async def test_early_turn_on_is_named_in_the_heading(client: AsyncClient, bus: Bus) -> None:
    early = FieldError(field="turn_on", code="before_shut_off")
    bus.answer(PlaceOrder, RemoteRefusal("NoWorkThatDay", "conflict", errors=[early]))
    fields = {"window": f"{WEDNESDAY}T08:00", "window_on": f"{TUESDAY}T08:00"}
    page = (await client.post(FORM, data=fields, headers=by_cookie("kari"))).text
    assert "<h2>Vannet kan ikke settes på før det er stengt.</h2>" in page


async def test_confirmation_shows_the_turn_on(client: AsyncClient, bus: Bus) -> None:
    shut_off = order("B-2", TUESDAY, outage_ids=["B-2"])
    earlier, own = turn_on("B-1", "B-0"), turn_on("B-3", "B-2", day=WEDNESDAY)
    show_case(bus, orders=[earlier, shut_off, own])
    bus.answer(GetOrder, shut_off)
    page = (await client.get("/bestillinger/B-2", headers=by_cookie("kari"))).text
    assert re.findall(r'href="/bestillinger/(B-[13])"><time datetime="([^"]+)', page) == [
        ("B-3", str(WEDNESDAY))
    ]


async def test_a_user_without_a_mobile_is_suggested_by_name(as_firm, bus):
    bus.answer(GetApplicant, Applicant(mobile=None))
    assert re.search(
        r'name="on_site" type="text" value="Kari Rør ?"', (await as_firm.get(FORM)).text
    )


async def test_no_other_days_are_looked_up_when_it_is_too_late_to_change(as_firm, bus):
    bus.answer(GetOrder, order(actions=[{"name": "change", "enabled": False}]))
    assert ((await as_firm.get("/bestillinger/B-1")).status_code, bus.of(ListOrderDays)) == (
        200,
        [],
    )


def turn_on(number, *outages, day=MONDAY, **own):
    return order(number, day, kind="turn_on", outage_ids=outages, **own)


def test_orders_are_paired_by_their_outage():
    first, second, third = (order(each, status="sent", outage_ids=[each]) for each in "123")
    shared, own = turn_on("4", "1", "2", status="sent"), turn_on("5", "3", status="sent")
    orders = [first, second, third, turn_on("6", "3", status="cancelled"), own, shared]
    assert [following_turn_on(each, orders) for each in orders[:3]] == [shared, shared, own]
    assert [preceding_shut_off(each, orders) for each in orders[3:5]] == [None, third]
    assert in_pairs([first, third, own, shared]) == [(first, None), (third, own), (shared, None)]


def test_a_turn_on_without_a_time_is_confirmed_separately():
    off, on = order(status="sent"), turn_on("B-2", "B-1", status="sent", window=None)
    assert in_pairs([off, on]) == [(off, None), (on, None)]


async def test_moving_a_shut_off_asks_when_the_water_is_to_be_turned_on(as_firm, bus):
    may = {"actions": [{"name": "change", "enabled": True}]}
    shut_off = order("B-2", TUESDAY, outage_ids=["B-2"], **may)
    show_case(bus, orders=[shut_off, turn_on("B-3", "B-2", day=TUESDAY, **may)])
    bus.answer(GetOrder, shut_off)
    bus.answer(ChangeOrder, shut_off)
    page = (await as_firm.get("/bestillinger/B-2")).text
    assert re.findall(r'<option value="([^"]+)T', page) == [str(TUESDAY), str(WEDNESDAY)]
    form = {"day": str(WEDNESDAY), "window": "08:00", "window_on": ""}
    refused = await as_firm.post("/bestillinger/B-2/change", data=form)
    assert ('href="#f-window_on"' in refused.text, bus.of(ChangeOrder)) == (True, [])
    await as_firm.post("/bestillinger/B-2/change", data=form | {"window_on": f"{WEDNESDAY}T08:00"})
    assert [each.request.turn_on.day for each in bus.of(ChangeOrder)] == [WEDNESDAY]
