"""Address lookup for properties, with and without JavaScript, and manual entry."""

from __future__ import annotations

from playwright.sync_api import Page, expect

from tests.browser import notice
from tests.browser.conftest import NewWindow
from tests.journeys.conftest import FIRM_ADMIN
from tests.support.waiting import until


def _plot(page: Page, row: int = 0) -> list[str]:
    return [
        page.input_value(f'[name="properties.{row}.{part}"]')
        for part in ("kommunenr", "gnr", "bnr", "fnr", "address")
    ]


def _point(page: Page, row: int = 0) -> str:
    return page.input_value(f'[name="properties.{row}.point"]')


def test_the_address_fills_in_the_numbers_of_each_property(new_client: NewWindow) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    page = firm.page
    notice.begin(firm)
    field = page.get_by_role("combobox")
    field.fill("Eksempelveien 1 Sundet")
    field.press("Enter")
    expect(page.locator("[data-said]")).to_contain_text("ligger i Sundet kommune, som Fjordby")
    field.fill("vannverksgt 17")
    page.click("[name=place_description]")
    expect(field).to_be_hidden()
    expect(page.locator("[name=place_description]")).to_be_focused()
    assert _plot(page) == ["4601", "166", "2", "31", "Vannverksgata 17"]
    firm.press("Legg til eiendom")
    field.fill("164/500")
    expect(page.get_by_role("option")).to_have_count(2)
    for key in ("ArrowDown", "ArrowDown", "Enter"):
        field.press(key)
    expect(page.locator("summary", has_text="Stikkledningen 3")).to_be_focused()
    draft = f"{firm.url}/api/v1/cases/{page.url.split('/saker/')[1].split('/')[0]}"
    until(
        lambda: (
            [
                place.get("address")
                for place in page.request.get(draft).json()["values"].get("properties", [])
            ]
            == ["Vannverksgata 17", "Stikkledningen 3"]
        ),
        what="both properties saved",
    )
    page.reload()
    assert _plot(page, 1) == ["4601", "164", "500", "", "Stikkledningen 3"]
    assert _point(page) == "60.3941,5.3291@4601/166/2"
    assert _point(page, 1) == "60.3922,5.3244@4601/164/500"
    firm.press("Stikkledningen 3")
    field.fill("Storgata 5")
    assert _plot(page, 1) == ["", "", "", "", "Storgata 5"], "the numbers were those of another"


def test_address_lookup_works_without_scripts(new_client: NewWindow) -> None:
    firm = new_client(java_script_enabled=False)
    firm.log_in(*FIRM_ADMIN)
    page = firm.page
    notice.begin(firm)
    firm.press("Søk opp adressen")
    expect(page.locator("[data-listed]")).to_contain_text("Skriv en adresse")
    page.fill('[name="properties.0.address"]', "Stikkl")
    firm.press("Søk opp adressen")
    firm.press("Stikkledningen 3")
    firm.press("Endre")
    page.fill('[name="properties.0.address"]', "eksempelvn 14")
    notice.go_on(firm, "work")
    firm.press("Forrige steg")
    assert _plot(page) == ["4601", "164", "123", "", "Eksempelveien 14"]
    assert _point(page).endswith("@4601/164/123"), "kept with the draft"
    notice.open_numbers(page)
    page.fill('[name="properties.0.bnr"]', "124")
    notice.go_on(firm, "work")
    firm.press("Forrige steg")
    assert _point(page) == "", "another number is another place"


def test_property_is_entered_manually_when_the_search_is_unavailable(new_client: NewWindow) -> None:
    """The outage is limited to this browser: a real one pauses every lookup for ten seconds."""
    firm = new_client()
    firm.page.route("**/api/v1/addresses?*", lambda route: route.abort())
    firm.log_in(*FIRM_ADMIN)
    notice.begin(firm)
    firm.page.fill('[name="properties.0.address"]', "Eksempelveien 14")
    expect(firm.page.locator("[data-said]").first).to_contain_text("svarer ikke nå")
    notice.fill_property(firm.page)
    notice.go_on(firm, "work")
