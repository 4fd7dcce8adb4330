"""A caseworker's and an approver's day, without a pointer."""

from __future__ import annotations

from datetime import timedelta

from playwright.sync_api import Page, expect

from deploy.local.description import Description
from services.chassis import clock
from tests.browser.conftest import NewWindow
from tests.browser.keyboard import press_by_keyboard
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.storage.cases.complete_forms import PROPERTY
from tests.support import seeded


def find_in_queue(page: Page, address: str) -> None:
    """Go to the queue, filter it by an address and move to its row."""
    press_by_keyboard(page.locator(".nav a[href='/']"), "Enter")
    page.wait_for_url(lambda url: url.endswith("/"))
    press_by_keyboard(page.locator("#filtre > summary"), "Enter")
    page.keyboard.press("Tab")
    page.keyboard.type(address)
    page.keyboard.press("Enter")
    page.wait_for_url(f"**q={address}&*")
    page.keyboard.press("j")


def propose_with_a_standard_condition(page: Page) -> str:
    """Tick two standard conditions, untick one and send the proposal. Return the other."""
    form = page.locator("form[action$='/foresla']")
    press_by_keyboard(page.locator("[data-main-action]"), "Enter")
    press_by_keyboard(form.locator("[data-pick-texts] summary").first, "Enter")
    kept = form.locator("[data-field=conditions]").first
    dropped = form.locator("[data-field=undocumented]").first
    for box in (kept, dropped, dropped):
        press_by_keyboard(box, "Space")
    condition = kept.input_value()
    press_by_keyboard(form.locator("[name=text]"), "End")
    page.keyboard.type("Traseen er godtatt.")
    page.keyboard.press("Control+Enter")
    expect(page.locator(".finished")).to_be_visible()
    return condition


def test_a_day_is_done_by_keyboard_alone(testbed: Description, new_client: NewWindow) -> None:
    streets = {code: f"{seeded.word(10)}veien" for code in ("VMAL", "MIDL")}
    start, end = (str(clock.today() + timedelta(days=days)) for days in (30, 60))
    dates = {"VMAL": {}, "MIDL": {"planned_start": start, "planned_end": end}}
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        notice, application = (
            sent_in(firm, code, properties=[{**PROPERTY, "address": f"{street} 1"}], **dates[code])[
                "case_id"
            ]
            for code, street in streets.items()
        )
        siri, geir = new_client("operator"), new_client("operator")
        siri.log_in(*STAFF["caseworker"])
        geir.log_in(*STAFF["approver"])
        page, keys = siri.page, siri.page.keyboard

        siri.open("/min-side")
        find_in_queue(page, streets["VMAL"])
        keys.press("x")
        keys.press("Control+Enter")
        expect(page.locator("#resultat")).to_contain_text("Én melding")
        assert firm.get(f"/cases/{notice}")["status"] == "approved"

        find_in_queue(page, streets["MIDL"])
        keys.press("Enter")
        page.wait_for_url(f"**/saker/{application}")
        main_action = page.locator("[data-main-action]")
        keys.press("Control+Enter")
        expect(main_action).to_contain_text("Foreslå vedtak")
        page.wait_for_load_state()

        press_by_keyboard(page.locator("summary", has_text="Skriv et internt notat"), "Enter")
        press_by_keyboard(page.locator("[name=note_text]"), "End")
        keys.type("Traseen er kontrollert.")
        keys.press("Control+Enter")
        expect(page.locator("#meldinger")).to_contain_text("er kontrollert")
        page.wait_for_load_state()

        condition = propose_with_a_standard_condition(page)

        page, keys = geir.page, geir.page.keyboard
        geir.open("/min-side")
        find_in_queue(page, streets["MIDL"])
        keys.press("Enter")
        page.wait_for_url(f"**/saker/{application}")
        expect(page.locator(".letter")).to_contain_text(condition)
        # While another action's form is open, the shortcut only moves to that form's button.
        send_back = page.locator("details:has(> form[action$='/avvis-forslag']) > summary")
        press_by_keyboard(send_back, "Enter")
        expect(page.locator("[data-main-action]")).to_be_hidden()
        keys.press("Control+Enter")
        expect(page.locator("[data-open-action]")).to_be_focused()
        assert firm.get(f"/cases/{application}")["status"] == "awaiting_approval"
        press_by_keyboard(send_back, "Enter")
        expect(page.locator("[data-main-action]")).to_be_visible()
        keys.press("Control+Enter")
        expect(page.locator(".finished")).to_be_visible()
        decision = firm.get(f"/cases/{application}")["decision"]
        assert (decision["conditions"], decision["undocumented"]) == ([condition], [])
