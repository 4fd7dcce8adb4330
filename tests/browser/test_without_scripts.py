"""The portal works in a browser without JavaScript."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import expect

from tests.browser import notice
from tests.browser.conftest import NewWindow
from tests.journeys.conftest import FIRM_ADMIN


def test_notice_is_submitted_with_its_files(new_client: NewWindow, inputs: dict[str, Path]) -> None:
    firm = new_client(java_script_enabled=False)
    firm.log_in(*FIRM_ADMIN)
    page = firm.page
    notice.begin(firm)
    firm.press("Legg til eiendom")
    expect(page.locator("[data-set]")).to_have_count(2)
    firm.press("Fjern eiendommen")
    notice.fill_property(page)
    notice.go_on(firm, "work")
    notice.choose(page, "work_kind", "repair")
    firm.press("Lagre og gå videre")  # reveals the conditional questions
    notice.fill_work(page)
    notice.go_on(firm, "parties")
    notice.fill_parties(page)
    notice.go_on(firm, "attachments")
    page.set_input_files('[data-kind="LEDNINGSKART"] [type=file]', inputs["situasjonsplan.pdf"])
    page.click('[data-kind="LEDNINGSKART"] [value=upload]')
    expect(page.locator('[data-kind="LEDNINGSKART"] .file')).to_have_count(1)
    page.set_input_files('[data-kind="MALSATT_SKISSE"] [type=file]', inputs["målsatt skisse.png"])
    firm.press("Til oppsummering")
    page.wait_for_url("**/oppsummering")
    firm.press("Send inn")
    expect(page.locator(".receipt .big")).to_contain_text("VA-")


def test_step_lists_missing_fields_and_retains_the_input(new_client: NewWindow) -> None:
    firm = new_client(java_script_enabled=False)
    firm.log_in(*FIRM_ADMIN)
    notice.begin(firm)
    notice.fill_property(firm.page)
    firm.page.fill('[name="properties.0.gnr"]', "mange")
    firm.press("Lagre og gå videre")
    expect(firm.page.locator(".summary a").first).to_contain_text("Eiendom 1, Gnr.")
    expect(firm.page.locator('[name="properties.0.gnr"]')).to_have_value("mange")
    expect(firm.page.locator('[name="properties.0.address"]')).to_have_value("Eksempelveien 14")


def test_emergency_is_reported_without_a_login(new_client: NewWindow) -> None:
    visitor = new_client(java_script_enabled=False)
    visitor.open("/akutt")
    page = visitor.page
    expect(page.locator("a.call").first).to_have_attribute("href", "tel:+4712345678")
    page.fill("[name=description]", "Vann spruter opp av asfalten.")
    page.fill('[name="place.address"]', "Eksempelveien 14")
    notice.choose(page, "severity", "2")
    page.fill('[name="reporter.name"]', "Ada Rørvik")
    page.fill('[name="reporter.phone"]', "90 00 00 01")
    visitor.press("Send og varsle vakten")
    expect(page.locator(".receipt .big")).not_to_be_empty()
    expect(page.locator("main a.call")).to_have_attribute("href", "tel:+4712345678")


def test_only_an_outdated_browser_shows_a_warning(new_client: NewWindow) -> None:
    new, old = new_client(), new_client()
    old.page.add_init_script("CSS.supports = () => false")
    for window, shown in ((new, False), (old, True)):
        window.open("/hjelp")
        expect(window.page.locator("#too-old")).to_be_visible(visible=shown)
