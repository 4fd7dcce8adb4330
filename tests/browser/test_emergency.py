"""An emergency is reported on a phone and tracked until it is acknowledged."""

from __future__ import annotations

from playwright.sync_api import Route, expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.maps import PLACE, SIZES, look
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor

TALLEST = 1975
"""The maximum page height in pixels at a width of 390 px, without current outages."""


def test_plumber_reports_from_their_position_and_sees_it_acknowledged(
    new_client: NewWindow, testbed: Description, phones: Phones
) -> None:
    firm = new_client(viewport=SIZES[0], geolocation=PLACE, permissions=["geolocation"])
    page = firm.page
    firm.log_in(*FIRM_ADMIN, at="/akutt")
    height = "document.querySelector('.foot').offsetTop - driftsmeldinger.offsetHeight"
    assert page.evaluate(height) <= TALLEST
    look(page, "emergency-form")
    page.get_by_label("Undergraving").check()
    firm.press("Bruk min posisjon")
    expect(page.locator("[data-placed]")).to_contain_text("innenfor 8 meter")
    page.get_by_label("Hva skjer?").fill("Vannet graver under veien")
    page.get_by_label("Vannet gjør skade nå").check()
    own = FIRM_ADMIN[1]
    texts = phones.ids(own)
    slow: list[Route] = []

    def hold(report: Route) -> None:
        slow.append(report)

    page.route("**/akutt", hold, times=1)
    page.get_by_role("button", name="Send og varsle vakten").click()
    expect(page.get_by_role("status").filter(has_text="Sender meldingen")).to_be_visible()
    slow[0].continue_()
    expect(page.get_by_role("heading", level=1)).to_have_text("Meldingen er mottatt")
    look(page, "emergency-receipt")
    page.reload()
    reference = page.url.split("/akutt/")[1].split("/")[0]
    with Visitor(testbed, "operator") as duty:
        duty.log_in(*STAFF["duty"])
        duty.post(f"/operator/incidents/{reference}/actions/ack")
    taken = page.get_by_role("heading", level=1, name="Vakten har tatt meldingen")
    expect(taken).to_be_visible()
    phones.next_to(own, texts, holding=reference)
