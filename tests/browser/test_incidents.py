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


def report(testbed: Description, ip: str, text: str, **place: object) -> str:
    """Report an emergency from the IP address and return its reference."""
    with Visitor(testbed, address=ip) as visitor:
        taken = visitor.post(
            "/emergencies",
            {
                "place": {"address": "Eksempelveien 3", **place},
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


def test_five_reports_become_one_incident_with_residents_warned_in_twelve_taps(new_client, testbed):
    words = f"Lekkasje {seeded.word(12)}"
    first, *_ = (
        report(
            testbed,
            f"127.0.45.{n + 1}",
            f"{words} {n}",
            address="Nattveien 3",
            lat=60.31 + n / 5000,
            lon=5.21,
        )
        for n in range(5)
    )
    duty = new_client("operator", viewport=SIZES[0])
    duty.log_in(*STAFF["duty"], at="/hendelser")
    page = duty.page
    assert page.viewport_size["width"] == 390
    page.locator(f"#{first} h2 a").click()
    expect(page.locator("[name=nearby]:checked")).to_have_count(4)
    look(page, "natt-1-meldinger")
    taps = (".acknowledge button", "[action$=samle] button", "[value=send_crew]", "[value=arrive]")
    taps += ("[value=shut_off]", "[action$=varsle] button", "button:has-text('Publiser nå')")
    for tap in taps:  # eight, with the one that opened the incident
        if "varsle" in tap or "Publiser" in tap:
            look(page, f"natt-{taps.index(tap)}")
        if "Publiser" in tap:
            expect(page.locator("[aria-labelledby=sms]")).to_contain_text("Vannet er stengt")
        with page.expect_navigation():
            page.locator(tap).click()

    duty.open("/hendelser")
    expect(page.locator("li.item", has_text=words)).to_have_count(1)
    expect(page.locator("[aria-labelledby=naa]")).to_contain_text("Stengt vann: Nattveien")
    visitor = new_client(viewport=SIZES[0])
    visitor.open("/akutt")
    expect(visitor.page.locator("#driftsmeldinger")).to_contain_text("stengt: Nattveien")
    look(visitor.page, "natt-7-akutt")
    duty.open(f"/hendelser/{first}")
    page.locator("#lukk summary").click()
    page.locator("[name=water][value=on]").check()
    page.select_option("[name=cause]", index=1)
    page.fill("#f-note", "Tettet")
    page.locator("#lukk button").click()
    expect(page.locator("main")).not_to_contain_text("Stengt vann: Nattveien")
