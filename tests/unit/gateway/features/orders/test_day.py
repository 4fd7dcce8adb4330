"""The zone's jobs of the day, and the numbers and routes of orders."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest
from httpx import AsyncClient

from gateway.features.orders.contacts import route_url
from gateway.features.orders.notices import drafts_from_orders
from gateway.features.orders.operator.orders import all_orders
from services.cases.contract.operations.order_rules import GetOrderRules
from services.cases.contract.operations.orders import CompleteOrder, GetOrder, ListOrders
from services.cases.contract.operations.zones import ListZones
from services.cases.contract.types.actions import ActionView
from services.cases.contract.types.orders import OrderRules, Orders, OrderView
from services.cases.contract.types.zones import Zones
from services.chassis import clock
from services.identity.contract.operations.firms import GetContact
from services.identity.contract.types.firms import FirmContact
from services.notify.contract.operations.public_notices import ListPublicNotices
from services.notify.contract.types.public_notices import NoticeDesk, PublicNotices
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.features.orders.test_order_pages import KINDS, order
from tests.unit.gateway.features.public_notices.test_public_notices import notice
from tests.unit.gateway.people import SIGRID, by_cookie
from tests.unit.gateway.platform.test_streams import caller_of

pytestmark = pytest.mark.anyio
ZONE = by_cookie("zone")
KARI = FirmContact(name="Kari Rør", phone="+4790000002", email="kari@ror.example")


@pytest.fixture(autouse=True)
def zone(bus: Bus) -> None:
    roles = {"roles": frozenset({"zone_operator"})}
    bus.open_session("zone", SIGRID.model_copy(update=roles), "operator")
    bus.answer(ListZones, Zones(items=[]))
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))


def have(bus: Bus, *orders: OrderView) -> None:
    bus.answer(
        ListOrders, lambda asked: Orders(items=[o for o in orders if o.status in asked.status])
    )


async def sections(client: AsyncClient, query: str = "") -> dict[str, list[str]]:
    """Return the order ids on the page, by section id."""
    page = (await client.get(f"/dagens-jobber{query}", headers=ZONE)).text
    found = re.findall(r'aria-labelledby="([\w-]+)">(.*?)</section>', page, re.DOTALL)
    return {name: re.findall(r'href="/bestillinger/(\w+)"', body) for name, body in found}


async def test_jobs_are_grouped_by_day_and_filtered_by_crew(
    staff_client: AsyncClient, bus: Bus
) -> None:
    today, day = clock.today(), timedelta(days=1)
    have(
        bus,
        order("urgent", window=None, status="accepted", crew=""),
        order("forgotten", today - day),
        order("first", today),
        order("second", today, crew="Lag 2"),
        order("done", today, status="done"),
        order("asked", today + day, status="sent"),
        order("next", today + 3 * day),
        order("later", today + 4 * day),
    )
    assert await sections(staff_client) == {
        "i-dag": ["urgent", "first", "second"],
        "tidligere": ["forgotten"],
        "neste-dag": ["next"],
        "venter": ["asked"],
        "ferdig": ["done"],
    }
    assert (await sections(staff_client, "?lag=Lag+2"))["i-dag"] == ["urgent", "second"]


async def test_job_has_a_number_to_call_and_a_route(staff_client: AsyncClient, bus: Bus) -> None:
    met = order("met", clock.today(), details={"on_site": "Ola 900 00 003"}, lat=60.39, lon=5.32)
    have(bus, met, order("unmet", clock.today(), place="Åsveien 1 & 3"))
    bus.answer(GetContact, KARI)
    page = (await staff_client.get("/dagens-jobber", headers=ZONE)).text.partition("<footer")[0]
    assert re.findall(r'href="tel:(.*?)"', page) == ["90000003", "90000003", "+4790000002"]
    assert re.findall(r'destination=(.*?)"', page) == ["60.39%2C5.32", "%C3%85sveien+1+%26+3"]
    assert len(bus.of(GetContact)) == 1


async def test_order_page_shows_the_contacts_number_when_nobody_is_named_on_site(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.answer(GetOrder, order(contact={"person_id": "kari", "name": "Kari Rør"}))
    assert (await staff_client.get("/bestillinger/B-1", headers=ZONE)).status_code == 200
    bus.answer(GetContact, lambda asked: KARI if asked.person_id == "kari" else None)
    page = (await staff_client.get("/bestillinger/B-1", headers=ZONE)).text
    assert 'href="tel:+4790000002"' in page
    by_api = await staff_client.get("/api/v1/operator/orders/B-1/contact", headers=ZONE)
    assert by_api.json()["phone"] == "+4790000002"


async def test_crew_sends_an_internal_note_with_done(staff_client: AsyncClient, bus: Bus) -> None:
    bus.answer(GetOrder, order(actions=[ActionView(name="complete", enabled=True)]))
    bus.answer(CompleteOrder, order())
    address, long = "/bestillinger/B-1/complete", "x" * 2001
    refused = await staff_client.post(address, data={"internal_note": long}, headers=ZONE)
    assert refused.status_code == 422
    assert f">{long}</textarea>" in refused.text
    await staff_client.post(address, data={"internal_note": "Treg ventil"}, headers=ZONE)
    assert [each.request.internal_note for each in bus.of(CompleteOrder)] == ["Treg ventil"]


async def test_at_most_500_orders_are_fetched(app, bus):
    pages = [Orders(items=[order()] * 100, next=cursor) for cursor in (*"abcde", None)]
    bus.answer(ListOrders, lambda _: pages.pop(0))
    assert len(await all_orders(await caller_of(app.state.gateway, bus, SIGRID))) == 500


async def test_only_draft_notices_about_orders_are_listed(app, bus):
    drafts = [
        notice("1", "Stengt").model_copy(update={"desk": NoticeDesk.model_construct(order_id=each)})
        for each in ("B-1", None)
    ]
    bus.answer(ListPublicNotices, PublicNotices(items=drafts))
    operator = SIGRID.model_copy(update={"roles": frozenset({"zone_operator"})})
    assert await drafts_from_orders(await caller_of(app.state.gateway, bus, operator)) == drafts[:1]


@pytest.mark.parametrize(("lon", "destination"), [(5.32, "60.39%2C5.32"), (None, "Sted+B-1")])
def test_directions_lead_to_a_whole_position_or_else_to_the_address(lon, destination):
    assert route_url(order(lat=60.39, lon=lon)).endswith(f"destination={destination}")


@pytest.mark.parametrize("told_by", ["firm", "utility"])
@pytest.mark.parametrize("status", ["sent", "accepted"])
async def test_staff_see_when_they_are_to_notify_the_neighbours(staff_client, bus, told_by, status):
    details = {"affected": {"who": "Storgata 2 og 4", "told_by": told_by}}
    have(bus, order("off", clock.today(), status=status, details=details))
    page = (await staff_client.get("/dagens-jobber", headers=ZONE)).text
    assert ("Vannverket varsler naboene" in page) == (told_by == "utility")
