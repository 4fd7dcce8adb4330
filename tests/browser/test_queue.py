"""The staff queue: density, bulk actions, preview, shortcuts and live refresh."""

from __future__ import annotations

import re
from typing import Any

from playwright.sync_api import Locator, Page, expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import look
from tests.browser.test_security import violations
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.storage.cases.complete_forms import PROPERTY
from tests.support import seeded

ROWS_IN_VIEW = """() => {
    for (const banner of document.querySelectorAll('.banner')) banner.remove();
    return [...document.querySelectorAll('#ko [data-row]')]
        .filter((row) => row.getBoundingClientRect().bottom <= innerHeight).length;
}"""
"""Counts the whole rows on the screen, without the announcements that other tests have left."""


def meter_notices(testbed: Description, count: int) -> tuple[str, list[str]]:
    """Submit meter notices in a street of their own, and return its name and their ids."""
    street = f"{seeded.word(10)}veien"
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        places = [{**PROPERTY, "address": f"{street} {house + 1}"} for house in range(count)]
        return street, [sent_in(firm, "VMAL", properties=[each])["case_id"] for each in places]


def caseworker(new_client: NewWindow, **options: Any) -> Window:
    window = new_client("operator", viewport={"width": 1280, "height": 900}, **options)
    window.log_in(*STAFF["caseworker"], at="/")
    return window


def row(page: Page, case_id: str) -> Locator:
    return page.locator(f'[data-row="{case_id}"]')


def test_25_notices_fit_on_the_screen_and_are_accepted_one_by_one_or_together(
    new_client: NewWindow, testbed: Description
) -> None:
    street, case_ids = meter_notices(testbed, 25)
    page = caseworker(new_client).page
    expect(page.locator("#faner [aria-current]")).to_contain_text("Venter på meg")
    assert page.evaluate(ROWS_IN_VIEW) >= 25

    page.click("#filtre > summary")
    page.fill("#q", street)
    page.keyboard.press("Enter")
    expect(page.locator("#antall")).to_contain_text(f"25 saker · Søk «{street}»")
    page.goto(f"{page.url}&sort=submitted")
    page.keyboard.type("jjj")
    for case_id in case_ids[2:12]:
        expect(page.locator(f'[data-previewed="{case_id}"]')).to_be_visible()
        page.keyboard.press("Control+Enter")
        expect(page.locator(f'#resultat a[href="/saker/{case_id}"]')).to_contain_text("VA-")
        page.wait_for_load_state()
    page.get_by_role("checkbox", name="Merk alle på siden").check()
    look(page, "queue")
    page.locator("#samlet").get_by_role("button", name="Ta til etterretning").click()

    expect(page.locator("#resultat")).to_have_text("15 meldinger er tatt til etterretning.")
    with Visitor(testbed, "operator") as staff:
        staff.log_in(*STAFF["caseworker"])
        accepted = staff.get("/cases", params={"q": street, "status": "approved"})["items"]
    assert {case["case_id"] for case in accepted} == {*case_ids}


def test_refresh_retains_selection_and_focus_but_does_not_hide_a_change(
    new_client: NewWindow, testbed: Description
) -> None:
    street, (changed, unchanged, other) = meter_notices(testbed, 3)
    window = caseworker(new_client)
    page, keys = window.page, window.page.keyboard
    window.open(f"/?vis=min-tur&q={street}&sort=submitted")
    for key in "jxjjkx":
        keys.press(key)
    expect(page.locator(f'[data-previewed="{unchanged}"] .answers').first).to_contain_text(street)
    assert violations(page) == []

    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        message = {"kind": "notice", "text": "Vi bytter til en annen måler."}
        firm.post(f"/cases/{changed}/messages", message)
    expect(row(page, changed)).to_contain_text("1 ulest beskjed")
    expect(page.locator("#merket")).to_have_text("2 merket")
    expect(row(page, changed).get_by_role("checkbox")).to_be_checked()
    expect(page.locator(f"#sak-{unchanged}")).to_be_focused()

    keys.press("Control+Enter")
    result = page.locator("#resultat")
    expect(result).to_contain_text("Én melding er tatt til etterretning.")
    expect(result.locator("li", has=page.locator(f'[href$="{changed}"]'))).to_contain_text("endret")
    page.wait_for_load_state()

    keys.press("?")
    assert violations(page) == []
    page.get_by_label("Bruk hurtigtaster med ett tegn").uncheck()
    keys.press("Escape")
    page.reload()
    page.locator(f"#merk-{other}").focus()
    keys.press("x")
    expect(page.locator("#merket")).to_have_text("0 merket")
    keys.press("Enter")
    page.wait_for_url(f"**/saker/{other}")


def test_sorting_preview_and_bulk_actions_work_without_scripts(
    new_client: NewWindow, testbed: Description
) -> None:
    street, (first, second) = meter_notices(testbed, 2)
    window = caseworker(new_client, java_script_enabled=False)
    page = window.page
    window.open(f"/?vis=min-tur&q={street}&sort=place")
    page.get_by_role("link", name="Sted", exact=True).click()
    expect(page.locator("[data-row]").first).to_have_attribute("data-row", second)
    row(page, first).locator("[data-peek]").click()
    expect(page.locator("#forhandsvisning")).to_contain_text(f"{street} 1")
    page.get_by_role("link", name="Merk alle på siden").click()
    page.wait_for_url("**merk=alle")
    window.press("Ta sakene")
    expect(page.locator("#resultat")).to_have_text("Du har tatt 2 saker.")


def test_staff_header_is_one_slim_line_with_counts(new_client: NewWindow) -> None:
    window = new_client("operator", viewport={"width": 1280, "height": 900})
    window.log_in(*STAFF["administrator"])
    page = window.page
    expect(page.locator("#menu-count")).to_have_text(re.compile(r"\d\+? venter"))
    heights = "all => all.reduce((sum, each) => sum + each.offsetHeight, 0)"
    assert page.locator("header.top").evaluate_all(heights) <= 48
    assert page.locator("header.top, .watch").evaluate_all(heights) <= 90
