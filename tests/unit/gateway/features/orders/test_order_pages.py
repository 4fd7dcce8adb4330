"""Order pages: the zone's week view, rescheduling, and ordering from a case."""

from __future__ import annotations

import re
from datetime import date, datetime, time
from typing import Any

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal
from services.cases.catalogue.orders import order_kinds
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.operations.completion import DeliverCompletion
from services.cases.contract.operations.order_rules import GetOrderRules, SetOrderRules
from services.cases.contract.operations.orders import (
    ChangeOrder,
    GetOrder,
    ListOrderDays,
    ListOrders,
    PlaceOrder,
    RejectOrder,
    ReportFault,
)
from services.cases.contract.operations.zones import ListZones
from services.cases.contract.types.actions import ActionView
from services.cases.contract.types.calendar import Calendar
from services.cases.contract.types.orders import (
    Crew,
    FreeWindow,
    OrderDay,
    OrderDays,
    OrderRules,
    Orders,
    OrderTime,
    OrderView,
)
from services.cases.contract.types.zones import Zones
from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.messages import FieldError, InvalidRequest
from tests.support.markup import compact
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import KARI, SIGRID, by_cookie

pytestmark = pytest.mark.anyio
MONDAY, SATURDAY = date(2026, 9, 7), date(2026, 9, 12)
KINDS = list(order_kinds().values())
TAPPING = order_kinds()["tapping"].label


def order(number: str = "B-1", day: date = MONDAY, **own: Any) -> OrderView:
    """Build a shut-off order from 08:00 to 10:00."""
    facts: dict[str, Any] = {
        "order_id": number,
        "number": number,
        "case": {"case_id": "case-1", "number": "VA-2026-000007"},
        "firm": {"firm_id": "firm-1", "name": "Rør AS", "orgnr": "311153056"},
        "contact": None,
        "kind": "shut_off",
        "kind_title": {"nb": "Stenge vann", "nn": "x", "en": "x"},
        "status": "planned",
        "urgent": False,
        "window": OrderTime(day=day, from_=time(8), to=time(10)),
        "place": f"Sted {number}",
        "zone": "nord",
        "crew": "Lag 1",
        "details": {},
        "actions": [],
        "log": [],
    }
    return OrderView.model_validate({**facts, **own})


async def week_of(client: AsyncClient, bus: Bus, *orders: OrderView) -> dict[str, list[str]]:
    """Return the order numbers in the zone's week view, by row label."""
    crews = [Crew(code="1", name="Lag 1", zone=zone) for zone in ("nord", "sor")]
    bus.open_session("zone", SIGRID, "operator")
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=crews))
    bus.answer(ListZones, Zones(items=[]))
    bus.answer(GetCalendar, Calendar(items=[]))
    bus.answer(ListOrders, lambda asked: Orders(items=[] if asked.status else list(orders)))
    page = (await client.get(f"/bestillinger?uke={SATURDAY}", headers=by_cookie("zone"))).text
    rows = re.findall(r'<tr><th scope="row">(.*?)</th>(.*?)</tr>', compact(page))
    return {
        " ".join(re.sub("<.*?>", " ", name).split()): re.findall(r'data-order="(.*?)"', row)
        for name, row in rows
    }


async def test_each_order_is_listed_once_under_its_crew(
    staff_client: AsyncClient, bus: Bus
) -> None:
    orders = (
        order("north"),
        order("south", zone="sor"),
        order("weekend", SATURDAY),
        order("left", crew="9"),
    )
    week = await week_of(staff_client, bus, *orders)
    assert week == {
        "Lag 1 nord": ["north", "weekend"],
        "Lag 1 sor": ["south"],
        "Uten lag": ["left"],
    }


@pytest.mark.parametrize("day", ["9999-12-31", "0001-01-01"])
async def test_week_outside_the_supported_range_is_refused(
    client: AsyncClient, staff_client: AsyncClient, bus: Bus, day: str
) -> None:
    bus.open_session("kari", KARI)
    bus.open_session("zone", SIGRID, "operator")
    calendar = await client.get(f"/kalender?uke={day}", headers=by_cookie("kari"))
    week = await staff_client.get(f"/bestillinger?uke={day}", headers=by_cookie("zone"))
    assert (calendar.status_code, week.status_code) == (422, 422)


def offered(*free: bool) -> OrderDays:
    """Build a day whose time windows are free or taken as given."""
    windows = [
        FreeWindow(from_=time(8 + 2 * at), to=time(10 + 2 * at), free=each)
        for at, each in enumerate(free)
    ]
    day = OrderDay(day=SATURDAY, order_by=clock.now(), windows=windows)
    return OrderDays(items=[day], earliest=SATURDAY)


async def test_rescheduling_an_urgent_order_asks_for_the_skipped_details(
    client: AsyncClient, bus: Bus
) -> None:
    """The affected customers were unknown when the duty centre dispatched the crew."""
    change = ActionView(name="change", enabled=True)
    hurried = order(urgent=True, status="postponed", window=None, actions=[change])
    bus.open_session("kari", KARI)
    bus.answer(GetOrder, hurried)
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))
    bus.answer(ListOrderDays, offered(True))
    bus.answer(ChangeOrder, hurried)
    headers = by_cookie("kari")
    page = (await client.get("/bestillinger/B-1", headers=headers)).text
    assert "Hvem mister vannet?" in page
    assert "Er tilknytningsgebyret betalt?" not in page
    fields = {"window": f"{SATURDAY}T08:00", "affected": "Storgata 1 til 9"}
    await client.post("/bestillinger/B-1/change", data=fields, headers=headers)
    [sent] = bus.of(ChangeOrder)
    assert sent.request.details.affected.who == "Storgata 1 til 9"


async def test_next_window_is_preselected_when_the_chosen_one_is_taken(
    client: AsyncClient, bus: Bus
) -> None:
    show_case(bus, order_kinds=["inspection"])
    bus.open_session("kari", KARI)
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))
    bus.answer(ListOrderDays, offered(False, True))
    following = {"date": SATURDAY.isoformat(), "from": "10:00", "to": "12:00"}
    bus.answer(PlaceOrder, RemoteRefusal("WindowTaken", "conflict", {"next": following}))
    address = "/saker/case-1/bestill?type=inspection"
    fields = {"window": f"{SATURDAY}T08:00", "on_site": "Kari"}
    page = (await client.post(address, data=fields, headers=by_cookie("kari"))).text
    [chosen] = re.findall(r'name="window" value="([^"]*)" checked', page)
    assert chosen == "10:00"
    other = await client.get("/saker/case-1/bestill", headers=by_cookie("kari"))
    assert re.findall(r"type=(\w+)", other.text) == ["inspection"], "all that the case offers"
    for kinds in (["shut_off"], ["inspection", "turn_on"]):
        show_case(bus, order_kinds=kinds)
        form = await client.get(f"/saker/case-1/bestill?type={kinds[0]}", headers=by_cookie("kari"))
        assert 'name="window_on"' not in form.text


async def test_shut_off_and_turn_on_are_ordered_in_one_form(client: AsyncClient, bus: Bus) -> None:
    show_case(bus, order_kinds=["shut_off", "turn_on"])
    bus.open_session("kari", KARI)
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))
    bus.answer(ListOrderDays, offered(True, True))
    taken = FieldError(field="turn_on", code="choose_another_time")
    following = {"date": SATURDAY.isoformat(), "from": "08:00", "to": "10:00"}
    refused = RemoteRefusal("WindowTaken", "conflict", {"next": following}, errors=[taken])
    bus.answer(PlaceOrder, refused)
    fields = {
        "day": str(SATURDAY),
        "window": "10:00",
        "window_on": f"{SATURDAY}T08:00",
        "on_site": "Kari",
    }
    address = "/saker/case-1/bestill?type=shut_off"
    page = (await client.post(address, data=fields, headers=by_cookie("kari"))).text
    [sent] = bus.of(PlaceOrder)
    assert (sent.request.wanted.from_, sent.request.turn_on.from_) == (time(10), time(8))
    assert f'<option value="{SATURDAY}T08:00" selected>lørdag 12. september' in page
    assert 'id="f-window_on-wrong"' in page
    [chosen] = re.findall(r'name="window" value="([^"]*)" checked', page)
    assert chosen == fields["window"], "its own time was free"


async def test_start_can_be_reported_when_ordering_is_disabled(
    client: AsyncClient, bus: Bus
) -> None:
    """This applies during an order freeze, and to field workers, who cannot order."""
    order_work = ActionView(name="order_work", enabled=False, reason="role_missing")
    start = ActionView(name="report_start", enabled=True)
    approved = {"status": "approved", "waiting_on": "nobody", "order_kinds": ["inspection"]}
    show_case(bus, **approved, actions=[order_work, start])
    bus.open_session("kari", KARI)
    page = (await client.get("/saker/case-1", headers=by_cookie("kari"))).text
    assert "Meld oppstart" in page
    assert "Bestill arbeid" not in page


async def test_shut_off_without_a_turn_on_is_flagged_and_listed_first(
    staff_client: AsyncClient, bus: Bus
) -> None:
    zone = SIGRID.model_copy(update={"roles": frozenset({"zone_operator"})})
    bus.open_session("zone", zone, "operator")
    bus.answer(GetOrder, order(actions=[ActionView(name="reject", enabled=True)]))
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))
    stays_off = FieldError(field="reason", code="water_stays_off")
    bus.answer(RejectOrder, InvalidRequest(errors=[stays_off]))
    output, headers = {"reason": "Frost"}, by_cookie("zone")
    page = (await staff_client.post("/bestillinger/B-1/reject", data=output, headers=headers)).text
    assert "Vannet er stengt her" in page

    bus.answer(ListZones, Zones(items=[]))
    bus.answer(GetCalendar, Calendar(items=[]))
    dry = order("dry", status="done")
    bus.answer(ListOrders, lambda asked: Orders(items=[dry] if asked.water_off else []))
    week = (await staff_client.get("/bestillinger", headers=headers)).text
    assert week.index("Vannet er stengt her") < week.index("Sted dry") < week.index("Venter på")
    timeless = order("soon", status="sent", window=None)
    bus.answer(ListOrders, lambda asked: Orders(items=[] if asked.water_off else [timeless]))
    week = (await staff_client.get("/bestillinger", headers=headers)).text
    assert week.count("Sted soon") == 1


async def test_firm_and_crew_see_that_others_were_notified_of_the_old_time(
    client: AsyncClient, staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    bus.open_session("zone", SIGRID, "operator")
    bus.answer(GetOrder, order(told_wrong_time=True))
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))
    show_case(bus)
    for_firm = (await client.get("/bestillinger/B-1", headers=by_cookie("kari"))).text
    assert "De berørte har fått feil tid. Varsle dem på nytt." in for_firm
    for_crew = (await staff_client.get("/bestillinger/B-1", headers=by_cookie("zone"))).text
    assert "Berørte er ikke varslet om den nye tiden." in for_crew
    assert '<a href="/saker/case-1/kart">Sted B-1</a>' in for_crew


async def test_completion_report_asks_about_open_orders(client: AsyncClient, bus: Bus) -> None:
    bus.open_session("kari", KARI)
    done = ActionView(name="deliver_completion", enabled=True)
    approved = {"status": "approved", "waiting_on": "nobody", "actions": [done]}
    urgent = order("B-2", kind="tapping", kind_title=TAPPING, status="sent", window=None)
    show_case(bus, **approved, orders=[order(status="accepted"), urgent, order(kind="meter")])
    bus.answer(DeliverCompletion, RemoteRefusal("ActionNotOpen", "conflict"))
    headers = by_cookie("kari")
    page = (await client.get("/saker/case-1", headers=headers)).text
    assert ": Stenge vann, mandag 7. september 2026; Anboring, tid avtales. Skal det" in page
    await client.post("/saker/case-1/ferdig", data={"orders": "cancel"}, headers=headers)
    assert [each.request.orders for each in bus.of(DeliverCompletion)] == ["cancel"]


async def test_failed_trench_inspection_requires_a_report_of_the_fix(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    done = ActionView(name="deliver_completion", enabled=True)
    approved = {"status": "approved", "waiting_on": "firm", "actions": [done]}
    show_case(bus, **approved, orders=[order(kind="inspection")], inspect_again=True)
    page = (await client.get("/saker/case-1", headers=by_cookie("kari"))).text
    assert "Ikke fyll igjen grøften før vi har sett på den på nytt." in page
    assert "Hva har dere rettet?" in page
    requested = InvalidRequest(errors=[FieldError(field="text", code="trench_not_in_order")])
    bus.answer(DeliverCompletion, requested)
    page = (await client.post("/saker/case-1/ferdig", headers=by_cookie("kari"))).text
    assert 'id="f-built-wrong"' in page, "beside its own question, and not that of an appeal"


async def test_on_site_phone_number_is_a_tel_link(staff_client: AsyncClient, bus: Bus) -> None:
    bus.open_session("sone", SIGRID, "operator")
    bus.answer(GetOrder, order(details={"on_site": "Ola <Rør>, 999 99 999"}))
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))
    page = (await staff_client.get("/bestillinger/B-1", headers=by_cookie("sone"))).text
    assert 'Ola &lt;Rør&gt;, <a href="tel:99999999">99 99 99 99</a>' in page


async def test_inspection_result_is_shown_on_the_order_and_the_case(
    client: AsyncClient, staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    zone = SIGRID.model_copy(update={"roles": frozenset({"zone_operator"})})
    bus.open_session("zone", zone, "operator")
    moves = [ActionView(name=name, enabled=True) for name in ("complete", "report_fault")]
    bus.answer(GetOrder, order(kind="inspection", actions=moves))
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))
    bus.answer(ReportFault, order())
    headers = by_cookie("zone")
    page = (await staff_client.get("/bestillinger/B-1", headers=headers)).text
    assert re.findall(r"<summary>([^<]+)<", page) == ["I orden", "Ikke i orden"]
    fields = {"reason": "Røret ligger for høyt", "version_token": "o1.1"}
    await staff_client.post("/bestillinger/B-1/report_fault", data=fields, headers=headers)
    [sent] = bus.of(ReportFault)
    assert (sent.request.reason, sent.request.version_token) == (fields["reason"], "o1.1")

    at = datetime(2026, 9, 4, 10, tzinfo=OSLO)
    entry = {"at": at, "action": "report_fault", "status": "not_in_order", "by": "Sonja", **fields}
    del entry["version_token"]
    failed = order(kind="inspection", status="not_in_order", log=[entry])
    show_case(bus, status="approved", orders=[failed])
    page = (await client.get("/saker/case-1", headers=by_cookie("kari"))).text
    assert "Ikke i orden" in page
    assert fields["reason"] in page
    assert "4. september 2026 kl. 10:00" in page, "when somebody came, not when it was planned"


async def test_a_crew_needs_a_zone_a_code_and_a_name(as_staff, bus):
    bus.answer(GetOrderRules, OrderRules(kinds=KINDS, closed=[], crews=[]))
    refused = await as_staff.post("/bestillinger/regler", data={"crews": "nord, lag1"})
    assert "Skriv sone, kode og navn på hver linje" in refused.text
    await as_staff.post("/bestillinger/regler", data={"crews": "nord, lag1, Lag 1", "seen": "1"})
    assert bus.of(SetOrderRules)[0].request.crews == [Crew(zone="nord", code="lag1", name="Lag 1")]
