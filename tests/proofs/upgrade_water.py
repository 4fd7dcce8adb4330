"""Upgrade test data since format 5: open and finished outages, with a subscriber."""

from __future__ import annotations

from deploy.local.description import Description
from tests.journeys.phones import Phones
from tests.proofs import upgrade_data as data
from tests.storage.lives.night import position, squares
from tests.support.waiting import until

RESIDENT = "+4799900050"
NOTICES, INCIDENTS = "/operator/public-notices", "/operator/incidents"


def write(system: Description, clients: data.Users, data_format: int) -> None:
    """Store an advisory and three leaks: one announced, one ended, and one with an order.

    From format 6, a part of the advisory is lifted.
    """
    duty, phones = clients["duty"], Phones(system.sandbox_url)
    with phones.code_to(RESIDENT) as code:
        asked = {"address": "Hus 0", "mobile": RESIDENT, **position(0)}
        pending = clients["firm"].post("/address-subscriptions", asked)["subscription_id"]
    clients["firm"].post(f"/address-subscriptions/{pending}/confirm", {"code": code()})

    advisory = _publish(clients, "boil_water", "Åsen", 0, 2)
    if data_format >= 6:
        _publish(clients, "boil_water_lifted", "Åsen nord", 2, follows=advisory, extent="part")
    _publish(clients, "acute_closure", "Bakken", 0, incident=_leak(clients, "Bakken 1"))
    ended = _leak(clients, "Dalen 1")
    notice = _publish(clients, "acute_closure", "Dalen", 1, incident=ended)
    duty.act_on(f"{INCIDENTS}/{ended}", "step", step="turn_on")
    if data_format == 5:  # from 0.6, the step itself ends the notice
        _publish(clients, "water_back", "Dalen", 1, follows=notice)

    order = {"orgnr": clients["firm"].get("/firm")["orgnr"], "kind": "shut_off"}
    order |= {"place": "Kaien 2", "details": {"description": "Brudd", "on_site": "Ola"}}
    order_id = duty.post("/orders/urgent", order)["order_id"]
    duty.post(f"/orders/{order_id}/actions/complete", {})
    until(lambda: duty.get(f"/operator/orders/{order_id}/public-notice")["items"], what="a draft")
    until(lambda: len(_alerts(system)) == 2, what="both alerts")


def assert_outages_continue(system: Description, clients: data.Users) -> None:
    duty = clients["duty"]
    outages = {each["area"]: each for each in duty.get("/operator/outages")["items"]}
    assert {area: (x["kind"], bool(x["notice_id"])) for area, x in outages.items()} == {
        "Åsen": ("advisory", True),
        "Bakken": ("closure", True),
        "Kaien": ("closure", False),
    }
    left_off = duty.get("/orders?water_off=true")["items"]
    assert [each["order_id"] for each in left_off] == [outages["Kaien"]["order_id"]]

    duty.act_on(f"{INCIDENTS}/{outages['Bakken']['incident']}", "step", step="turn_on")
    until(lambda: any("Vannet er tilbake" in x for x in _alerts(system)), what="the ending")
    *earlier, ending = _alerts(system)
    assert len(earlier) == 2, "nothing is sent again"
    assert "Kokevarselet gjelder fortsatt: Åsen" in ending


def _alerts(system: Description) -> list[str]:
    sent = sorted(Phones(system.sandbox_url).messages(RESIDENT), key=lambda each: each["sent_at"])
    return [each["body"] for each in sent if "/driftsmeldinger/" in each["body"]]


def _leak(clients: data.Users, address: str) -> str:
    report = {"place": {"address": address}, "description": "Brudd", "severity": 2}
    reference = clients["duty"].post(INCIDENTS, report)["reference"]
    clients["duty"].post(f"{INCIDENTS}/{reference}/actions/step", {"step": "shut_off"})
    return reference


def _publish(clients: data.Users, kind: str, area: str, *houses: int, **more: str) -> str:
    content = {"kind": kind, "area": area, "shapes": squares(houses), **more}
    draft = clients["duty"].post(NOTICES, content)
    release = {"revision": draft["desk"]["revision"], "to_firms": False}
    clients["administrator"].post(f"{NOTICES}/{draft['notice_id']}/publish", release)
    return draft["notice_id"]
