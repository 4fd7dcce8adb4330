"""The duty centre's list during a flood of reports: bulk closing, with no lost input."""

from __future__ import annotations

import pytest
from playwright.sync_api import Response, expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import STAFF
from tests.journeys.phones import Phones
from tests.journeys.test_emergency_api import ON_CALL
from tests.journeys.visitor import Visitor
from tests.support import seeded


def report(testbed: Description, address: str, text: str) -> str:
    """Report an emergency from the IP address and return its reference."""
    with Visitor(testbed, address=address) as visitor:
        taken = visitor.post(
            "/emergencies",
            {
                "place": {"address": "Eksempelveien 3"},
                "description": text,
                "severity": 2,
                "reporter": {"name": "Ola Forbi", "phone": "+4790000055"},
            },
        )
    return str(taken["reference"])


def is_the_list(response: Response) -> bool:
    """Return whether the response is a refresh of the incident list."""
    return "/hendelser?vis=" in response.url


def test_note_survives_new_reports_and_bulk_closes_the_flood(
    new_client: NewWindow, testbed: Description
) -> None:
    words = f"Falsk {seeded.word(12)}"
    flood = [report(testbed, "127.0.44.1", f"{words} {number}") for number in range(2)]
    duty = new_client("operator")
    duty.log_in(*STAFF["duty"], at="/hendelser")
    expect(duty.page.locator("html")).to_have_attribute("data-live", "on")
    item = duty.page.locator("li.item", has_text=flood[1])
    expect(item).to_contain_text("1 åpen hendelse til fra samme internettlinje")
    item.locator("summary", has_text="Lukk flere fra samme internettlinje").click()
    note = item.get_by_label("Hva ble gjort?")
    note.fill("Falske meldinger")
    for number in range(2):
        item.get_by_label(f"{words} {number}").check()

    with duty.page.expect_response(is_the_list):
        other = report(testbed, "127.0.44.2", "Vannet river med seg broen")
    expect(note).to_have_value("Falske meldinger")

    item.get_by_role("button", name="Lukk de valgte").click()
    expect(duty.page.locator("#hendelsesliste")).to_contain_text(other)
    expect(duty.page.locator("#hendelsesliste")).not_to_contain_text(words)


@pytest.mark.parametrize("size", [0, 1])
def test_report_taken_by_phone_is_recorded_without_paging_anyone(
    new_client: NewWindow, phones: Phones, size: int
) -> None:
    duty = new_client("operator", viewport=SIZES[size])
    page = duty.page
    duty.log_in(*STAFF["duty"], at="/hendelser")
    page.locator("main").get_by_role("link", name="Skriv ned en telefonmelding").click()
    look(page, f"telefonmelding-{size}")
    duty.press("Lagre hendelsen")
    expect(page.get_by_role("alert").first).to_contain_text("Skriv hvor det er")
    where = f"Sykehjemsveien {seeded.word(6)}"
    page.get_by_label("Hvor er det?").fill(where)
    page.get_by_label("Hva skjer?").fill("Vannet renner inn i kjelleren")
    page.get_by_label("Strøm").check()
    page.get_by_label("Kritisk").check()
    page.get_by_label("Hvem ringer?").fill("Nina Nattevakt")
    page.get_by_label("Telefon").fill("90 00 00 44")
    duty.press("Lagre hendelsen")
    expect(page.get_by_role("heading", level=1)).to_have_text(where)
    expect(page.locator("#hendelse")).to_contain_text("Du har hendelsen")
    expect(page.locator("#hendelse")).to_contain_text("Fare: strøm")
    look(page, f"telefonmelding-lagret-{size}")
    assert where not in str(phones.messages(ON_CALL))
