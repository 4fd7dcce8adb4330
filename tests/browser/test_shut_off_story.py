"""A shut-off from the firm's order to the neighbour's phone and the duty officer's screen."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date
from urllib.parse import urlsplit

from playwright.sync_api import expect

from deploy.local.description import Description
from services.chassis.i18n import show_date
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import SIZES, look
from tests.journeys.cases import decided, sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.waiting import until

PHONE = SIZES[0]
NEIGHBOUR = "Grøftebråtet 2"
FOREMAN, FOREMANS_PHONE = "Frode Formann", "900 00 077"


@dataclass(frozen=True)
class Trench:
    """An approved case and its position."""

    case_id: str
    lat: float = 60.4512
    lon: float = 5.4613


def test_a_shut_off_reaches_the_neighbour_and_the_duty_officer_finds_the_foreman(
    testbed: Description, new_client: NewWindow, phones: Phones
) -> None:
    trench = approved_trench(testbed)
    mobile = subscribe(new_client(viewport=PHONE, java_script_enabled=False), phones)
    order, day = order_shut_off(new_client(viewport=PHONE), trench)
    zone = new_client("operator", viewport=PHONE)
    zone.log_in(*STAFF["zone"])

    seen = phones.ids(mobile)
    accept_and_publish(zone, order)
    announced = phones.next_to(mobile, seen, holding="Vannet blir stengt: Grøftebråtet")["body"]
    assert show_date(day, "nb", "full") in announced
    assert FOREMAN not in announced

    move(zone, order, "14:40", "15:00")
    moved = phones.next_to(mobile, seen, holding="Ny tid for stengingen: Grøftebråtet")["body"]
    assert "kl. 14:40. Vi vet ennå ikke når det er tilbake" in moved, "no turn-on is ordered"

    duty = new_client("operator", viewport={"width": 390, "height": 664})  # less the browser's bars
    duty.log_in(*STAFF["duty"], at=f"/hendelser/{leak_beside(testbed, trench)}")
    call = duty.page.locator("#naermeste").get_by_role("link", name=f"Ring {FOREMAN}")
    look(duty.page, "incident-beside-trench")
    expect(call).to_be_in_viewport(ratio=1)
    expect(call).to_have_attribute("href", "tel:+47" + FOREMANS_PHONE.replace(" ", ""))
    expect(duty.page.locator("#naermeste")).to_contain_text("Graving pågår, 22 m unna")
    acknowledge = duty.page.get_by_role("button", name="Jeg tar den")
    expect(acknowledge).to_be_in_viewport(ratio=1)
    above, below = call.bounding_box(), acknowledge.bounding_box()
    assert above
    assert below
    assert above["y"] + above["height"] <= below["y"]
    acknowledge.click()
    expect(acknowledge).to_have_count(0)


def leak_beside(testbed: Description, trench: Trench) -> str:
    """Start the work, report a leak beside it, and return the incident's reference."""
    with Visitor(testbed) as firm, Visitor(testbed, address="127.0.44.9") as passer_by:
        firm.log_in(*FIRM_ADMIN)
        firm.act(trench.case_id, "report_start")
        report = {
            "place": {"address": NEIGHBOUR, "lat": trench.lat + 0.0002, "lon": trench.lon},
            "description": "Det fosser vann opp av grøfta, ned mot kjelleren til naboen. " * 3,
            "severity": 2,
            "reporter": {"name": "Ola Forbi", "phone": "+4790000055"},
        }
        reference = str(passer_by.post("/emergencies", report)["reference"])
    with Visitor(testbed, "operator") as duty:
        duty.log_in(*STAFF["duty"])
        until(lambda: duty.request("GET", f"/operator/incidents/{reference}").is_success, what="it")
    return reference


def approved_trench(testbed: Description) -> Trench:
    """Create an approved plumbing notice on the property next to the neighbour's."""
    numbers = {"kommunenr": "4601", "gnr": 301, "bnr": 11}
    site = {**numbers, "address": "Grøftebråtet 1", "lat": Trench.lat, "lon": Trench.lon}
    with (
        Visitor(testbed) as firm,
        Visitor(testbed, "operator") as caseworker,
        Visitor(testbed, "operator") as approver,
    ):
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        approver.log_in(*STAFF["approver"])
        case_id = str(sent_in(firm, "RORM", properties=[site], work_kind="repair")["case_id"])
        decided(caseworker, approver, case_id, "approved")
    return Trench(case_id)


def subscribe(resident: Window, phones: Phones) -> str:
    """Subscribe to the neighbouring address by SMS, and return the mobile number."""
    mobile, page = seeded.mobile(), resident.page
    resident.open("/driftsmeldinger")
    resident.press("Få varsel om vannet")
    page.get_by_label("Adresse").fill(NEIGHBOUR)
    resident.press("Finn adressen")
    expect(page.get_by_role("radio", name=NEIGHBOUR)).to_be_checked()
    page.get_by_label("Mobilnummer eller e-post").fill(mobile)
    with phones.code_to(mobile) as code:
        resident.press("Meld meg på")
        page.get_by_label("Kode").fill(code())
    resident.press("Bekreft")
    expect(page.get_by_role("heading", level=1)).to_have_text("Du er påmeldt")
    return mobile


def order_shut_off(firm: Window, trench: Trench) -> tuple[str, date]:
    """Order the first free shut-off, and return the order's path and day."""
    page = firm.page
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{trench.case_id}/bestill?type=shut_off")
    window = page.locator("[name=window]:enabled").first
    window.check(force=True)
    day = date.fromisoformat(page.input_value("[name=day]"))
    page.fill("[name=affected]", "Grøftebråtet 1 til 4")
    firm.reveal("[name=radius_metres]")
    page.select_option("[name=radius_metres]", "200")
    page.fill("[name=on_site]", f"{FOREMAN} {FOREMANS_PHONE}")
    look(page, "shut-off-form")
    page.click("main form [type=submit]:has-text('Send')")
    page.wait_for_url("**/bestillinger/*")
    return urlsplit(page.url).path, day


def accept_and_publish(zone: Window, order: str) -> None:
    """Accept the order, and publish the notice that it drafts."""
    zone.open(order)
    zone.press("Bekreft tiden")
    draft = zone.page.get_by_role("link", name="Vannet blir stengt: Grøftebråtet")

    def is_drafted() -> bool:
        zone.open(order)
        return draft.count() > 0

    until(is_drafted, what="the draft on the order")
    look(zone.page, "order-with-draft")
    path = str(draft.get_attribute("href"))
    zone.open("/dagens-jobber")
    look(zone.page, "day-with-draft")
    zone.page.click(f"main a[href='{path}']")
    expect(zone.page.locator("main")).to_contain_text(re.compile("får varsel: [1-9]"))
    look(zone.page, "draft-from-order")
    zone.page.get_by_label("alle godkjente foretak").uncheck()
    zone.press("Publiser nå")


def move(zone: Window, order: str, begins: str, ends: str) -> None:
    """Give the order other hours on the same day."""
    zone.open(order)
    zone.press("Gi ny tid")
    zone.page.fill("[name=from]", begins)
    zone.page.fill("[name=to]", ends)
    zone.page.click("details[open] [type=submit]")
    expect(zone.page.locator("main .lead")).to_contain_text(begins)
