"""A new user practises a case as both firm and staff on a phone; no message is sent."""

from __future__ import annotations

from typing import Any

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import look
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support.waiting import until

PHONE: Any = {"width": 390, "height": 844}
ON_CALL = "+4799900001"
LEAK_IN_PRACTICE = "Eksempelveien 20"


def test_a_newcomer_is_led_through_a_whole_case_on_both_sides(
    new_client: NewWindow, testbed: Description, phones: Phones
) -> None:
    ada = new_client(viewport=PHONE)
    page = ada.page
    ada.log_in(*FIRM_ADMIN, at="/oving")
    firm = Window(page, f"http://ovingsvann.localhost:{testbed.port}", testbed)
    expect(page).to_have_url(f"{firm.url}/oving")
    expect(page.locator(".practice")).to_contain_text("ØVELSE")
    expect(page.get_by_text("Nå er du Ada Rørvik i foretaket Fjordby Rør AS")).to_be_visible()

    firm.press("Begynn på nytt")
    page.get_by_role("link", name="Åpne saken").click()
    submit_sample_draft(firm)
    to_other_side(page, "Bytt til vannverket")
    staff = Window(page, f"http://operator.ovingsvann.localhost:{testbed.port}", testbed)
    expect(page).to_have_url(f"{staff.url}/oving")
    look(page, "practice-staff")
    page.get_by_role("link", name="Åpne saken").click()
    staff.press("Ta saken")
    send_deficiency_letter(staff)
    staff.open("/oving")
    page.locator("main").get_by_role("link", name="Bytt til foretaket").click()
    answer(firm)
    firm.open("/oving")
    expect(page.locator("#oppgaver .done")).to_have_count(4)
    page.locator("main").get_by_role("link", name="Bytt til vannverket").click()
    staff.press("Godta svarene")
    staff.finish("Ta til etterretning")
    expect(page.locator("#hode")).to_contain_text("Tatt til etterretning")

    staff.open("/oving")
    page.locator("main").get_by_role("link", name="Bytt til foretaket").click()
    build(firm)
    firm.open("/oving")
    page.locator("main").get_by_role("link", name="Bytt til vannverket").click()
    staff.finish("Godkjenn dokumentasjonen")
    staff.open("/oving")
    expect(page.locator("main")).to_contain_text("Saken er ferdig")

    staff.open("/hendelser")
    expect(page.locator("main")).to_contain_text(LEAK_IN_PRACTICE)
    firm.open("/oving")
    expect(page.locator("main")).to_contain_text("Dette ville blitt sendt")
    assert page.locator("#sendt ~ details").count() == 6, "five, and those before them"
    look(page, "practice-firm")
    received = [each["body"] for each in phones.messages(ON_CALL)]
    assert not [body for body in received if LEAK_IN_PRACTICE in body], "nobody on call is rung"
    firm.press("Begynn på nytt")
    expect(page.locator("#oppgaver .done")).to_have_count(0)
    firm.press("Tilbake til portalen")
    expect(page.locator(".practice")).to_have_count(0)


def test_practice_is_isolated_from_real_data(new_client: NewWindow, testbed: Description) -> None:
    anonymous = new_client()
    anonymous.page.goto(f"http://ovingsvann.localhost:{testbed.port}/saker")
    expect(anonymous.page).to_have_url(f"{testbed.base_url}/logg-inn?til=/oving")
    with Visitor(testbed, compares=False) as ada:
        ada.log_in(*FIRM_ADMIN)
        there = {"Host": f"ovingsvann.localhost:{testbed.port}"}
        assert ada.request("GET", "/me", headers=there).status_code == 401, "a real session"
        leak = {"place": {"address": "Gata 1"}, "description": "Vann i gata", "severity": 1}
        assert ada.request("POST", "/emergencies", headers=there, json=leak).status_code == 401
        meant = ada.post("/emergencies", {**leak, "utility": "ovingsvann"})
        assert meant["duty_phone"] == "+4712345678", "it is told where it is meant"


def to_other_side(page: Any, text: str) -> None:
    """Switch between the firm and staff roles with the practice bar."""
    page.locator(".practice").get_by_role("link", name=text).click()


def send_deficiency_letter(staff: Window) -> None:
    """Send a deficiency letter with one question."""
    staff.press("Send mangelbrev")
    staff.page.fill("[name='missing.0.text']", "Hvor skal måleren sitte?")
    staff.page.click('form[action$="/mangelbrev"] [type=submit]:not([name])')
    expect(staff.page.locator("#hode")).to_contain_text("Mangler opplysninger")


def build(firm: Window) -> None:
    """Report the work as complete and document it with text."""
    firm.press("Arbeidet er ferdig")
    firm.press("Meld ferdig")
    firm.press("Lever dokumentasjon")
    photo = firm.page.locator("#del-meter_photo")
    photo.locator("summary").click()
    photo.locator("textarea").fill("Måler 4711, stand 0")
    photo.locator("[type=submit]").last.click()


def answer(firm: Window) -> None:
    """Answer the deficiency letter with a short text."""
    firm.page.fill("[name^='answers.'][name$='.text']", "I kjelleren.")
    firm.press("Send svar")
    expect(firm.page.locator("#hode")).to_contain_text("Svar levert")


def submit_sample_draft(firm: Window) -> None:
    """The link appears once the draft exists; its answers and files follow a moment later."""
    page = firm.page
    page.wait_for_url("**/oppsummering")
    summary = page.url

    def is_submitted() -> bool:
        page.goto(summary)
        with page.expect_navigation():
            firm.press("Send inn")
        return "/kvittering" in page.url

    until(is_submitted, what="the sample draft to be complete")
