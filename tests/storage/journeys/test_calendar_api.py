"""Calendar feeds show orders and stop working as soon as their URL is revoked."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from tests.journeys.cases import decided, sent_in
from tests.journeys.conftest import NewClient
from tests.journeys.test_work_api import ordered
from tests.journeys.visitor import Visitor
from tests.support.ical import read_calendar

Staff = Callable[[str], Visitor]


def read(new_client: NewClient, owner: Visitor, url: str) -> dict[str, Any]:
    """Fetch the feed anonymously and return its events by UID."""
    answer = new_client(owner.portal).request("GET", url)
    assert answer.status_code == 200, answer.text
    return {event["uid"]: event for event in read_calendar(answer.content)["events"]}


def test_orders_appear_in_the_feeds_of_the_firm_and_the_zone(
    new_client: NewClient, firm_admin: Visitor, staff: Staff
) -> None:
    case_id = sent_in(firm_admin, "RORM")["case_id"]
    decided(staff("caseworker"), staff("approver"), case_id, "approved")
    order = ordered(firm_admin, case_id, "shut_off")
    day = order["window"]["date"]
    found = firm_admin.get("/calendar", params={"from": day, "to": day})["items"]
    assert order["order_id"] in [entry["entry_id"] for entry in found]

    made, uid = firm_admin.post("/calendar-addresses"), f"order-{order['order_id']}"
    event = read(new_client, firm_admin, made["url"])[uid]
    assert (event["status"], event["url"].endswith(order["order_id"])) == ("TENTATIVE", True)
    zone = staff("zone")
    of_zone = zone.post("/calendar-addresses", {"zone": order["zone"]})
    assert read(new_client, zone, of_zone["url"])[uid]["starts"] == event["starts"]
    elsewhere = zone.post("/calendar-addresses", {"zone": "finnes-ikke"})
    assert read(new_client, zone, elsewhere["url"]) == {}

    firm_admin.post(f"/orders/{order['order_id']}/actions/cancel")
    changed = read(new_client, firm_admin, made["url"])[uid]
    assert (changed["status"], int(changed["sequence"])) == ("CANCELLED", 2)
    firm_admin.request_json("DELETE", f"/calendar-addresses/{made['address_id']}")
    assert new_client().refused("GET", made["url"]) == (404, "CalendarAddressNotFound")
