"""An administrator rewords a message and a letter in the browser."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import STAFF


def test_administrator_rewords_an_sms_and_restores_the_default(new_client: NewWindow) -> None:
    staff = new_client("operator", viewport=SIZES[1])
    staff.log_in(*STAFF["administrator"], at="/meldinger/lapse_warning")
    page = staff.page
    page.get_by_role("link", name="Endre teksten på nynorsk").click()
    sms, preview = page.get_by_role("textbox", name="SMS"), page.locator("[data-samples]")
    default = sms.input_value()
    sms.fill("Hugs {day}: ")
    staff.press("Lagre ordlyden")
    expect(page.locator("#f-texts-sms-wrong")).to_contain_text("må ha med {link}")
    expect(sms).to_have_value("Hugs {day}: ")
    sms.press("End")
    page.get_by_role("button", name="Sett inn Lenke til portalen").click()
    expect(preview).to_contain_text("Hugs 20. mars: https://vann.example/")
    expect(preview).to_contain_text("Går som én SMS.")
    look(page, "wording-message-1280")
    staff.press("Lagre ordlyden")
    expect(sms).to_have_value("Hugs {day}: {link}")
    staff.press("Gå tilbake til standardteksten")
    expect(sms).to_have_value(default)


def test_a_letter_is_previewed_without_javascript(new_client: NewWindow) -> None:
    staff = new_client("operator", viewport=SIZES[0], java_script_enabled=False)
    staff.log_in(*STAFF["administrator"], at="/ordlyd/letters/decision/nb")
    page = staff.page
    refusal = page.get_by_label("Vi har behandlet saken og avslår den.")
    refusal.fill("Nei, <b>{firm}</b>.")
    staff.press("Forhåndsvis")
    expect(page.locator("[data-samples]")).to_contain_text("Nei, <b>Fjordby Rør AS</b>.")
    expect(refusal).to_have_value("Nei, <b>{firm}</b>.")
