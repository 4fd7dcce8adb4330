"""The forms for API keys, with the pages' scripts."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.journeys.conftest import FIRM_ADMIN

PATH = "/foretak/api-nokler"


def test_a_form_that_waits_for_a_code_is_not_reported_as_lost(new_client: NewWindow) -> None:
    window = new_client(service_workers="block")
    window.log_in(*FIRM_ADMIN, at="/min-side/sikkerhet/bekreft")
    step_up = window.page.content()
    window.open(PATH)
    window.page.get_by_label("Navn").fill("Timeliste")
    window.page.route(f"**{PATH}", lambda x: x.fulfill(body=step_up, content_type="text/html"))
    window.press("Lag nøkkel")
    window.page.wait_for_load_state("networkidle")

    expect(window.page.get_by_role("heading", name="Bekreft at det er deg")).to_be_visible()
    expect(window.page.locator("main")).not_to_contain_text("nettet falt ut")


def test_a_key_is_refused_created_and_revoked(new_client):
    window = new_client()
    window.log_in(*FIRM_ADMIN, at=PATH)
    page = window.page
    window.press("Lag nøkkel")
    expect(page.get_by_role("alert").get_by_role("link")).to_have_count(2)
    page.get_by_label("Navn").fill("Timeliste med")
    page.get_by_label("Lese saker").check()
    window.press("Lag nøkkel")
    secret = page.get_by_label("Nøkkelen", exact=True).input_value()
    assert secret.startswith("epk_")
    window.open(PATH)
    assert secret not in page.content()
    page.get_by_role("button", name="Fjern Timeliste med").click()
    expect(page.get_by_role("status").first).to_contain_text("Nøkkelen er fjernet")
