"""A module is switched off only without open work, and is then closed."""

from __future__ import annotations

import pytest

from gateway.emergency.lane import EmergencyLane
from services.cases.contract.operations.orders import ListOrders
from services.cases.contract.types.orders import Orders
from services.identity.contract.operations.utilities import SetModules
from services.identity.contract.types.utilities import Utilities
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.types.incidents import Incidents
from tests.unit.gateway.emergency.test_emergencies import incident
from tests.unit.gateway.features.orders.test_order_pages import order
from tests.unit.gateway.features.today.test_today import log_in
from tests.unit.gateway.utility import show_utility

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize(
    ("incidents", "orders", "errors"),
    [(0, 0, []), (1, 0, ["incidents_open"]), (0, 1, ["orders_open"])],
)
async def test_open_work_blocks_switching_off(as_staff, bus, incidents, orders, errors):
    bus.answer(ListIncidents, Incidents(items=[incident("A-222222")] * incidents))
    bus.answer(ListOrders, Orders(items=[order()] * orders))
    bus.answer(SetModules, show_utility(bus))
    answer = await as_staff.put(
        "/api/v1/operator/utility/modules", json={"off": ["duty_centre", "orders"]}
    )
    assert [each["code"] for each in answer.json().get("errors", [])] == errors
    assert bool(bus.of(SetModules)) != bool(errors)


@pytest.fixture
def switched_off(app, bus):
    utility = show_utility(bus, modules_off=["duty_centre", "seminars"])
    app.state.gateway.portals.learn(Utilities(items=[utility]))


async def test_only_the_modules_own_routes_are_closed(switched_off, client):
    assert (await client.get("/api/v1/seminars")).json()["code"] == "ModuleOff"
    assert (await client.get("/personvern")).status_code == 200


async def test_without_a_duty_centre_a_report_is_refused_with_the_number(switched_off, app, client):
    report = {"description": "Lekkasje", "severity": 1}
    page = await client.post("/akutt", data=report | {"place.address": "Storgata 1"})
    assert "tel:+4712345678" in page.text
    reply = await client.post(
        "/api/v1/emergencies", json=report | {"place": {"address": "Storgata 1"}}
    )
    assert (reply.json()["code"], reply.json()["facts"]) == (
        "NoDutyCentre",
        {"phone": "+4712345678"},
    )
    assert list(app.state.gateway.part(EmergencyLane).spool.references()) == []


async def test_staff_are_not_led_to_a_closed_page(switched_off, staff_client, bus):
    headers = log_in(bus, "duty_officer", "administrator")
    assert (await staff_client.get("/start", headers=headers)).headers["location"] == "/i-dag"
    assert 'href="/hendelser"' not in (await staff_client.get("/i-dag", headers=headers)).text
