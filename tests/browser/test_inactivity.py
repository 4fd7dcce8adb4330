"""An administrator configures the deactivation of unused accounts, without JavaScript."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.journeys.conftest import STAFF

FORM = "form[action='/oppsett/ubrukte-kontoer']"
FIELDS = ("warn_days", "rest_days", "erase_days")


def test_too_short_periods_are_rejected_and_valid_ones_saved(new_client: NewWindow) -> None:
    window = new_client(
        "operator", java_script_enabled=False, viewport={"width": 390, "height": 844}
    )
    window.log_in(*STAFF["administrator"], at="/oppsett")
    page = window.page
    page.click("a[href='/oppsett/ubrukte-kontoer']")
    before = [page.input_value(f"{FORM} [name={name}]") for name in FIELDS]
    page.fill(f"{FORM} [name=warn_days]", "30")
    page.fill(f"{FORM} [name=erase_days]", "aldri")
    page.click(f"{FORM} [type=submit]")
    expect(page.locator(".summary li")).to_have_count(2)
    expect(page.locator(f"{FORM} [name=warn_days]")).to_have_value("30")
    window.open("/oppsett/ubrukte-kontoer")
    assert [page.input_value(f"{FORM} [name={name}]") for name in FIELDS] == before

    page.fill(f"{FORM} [name=erase_days]", "400")
    page.click(f"{FORM} [type=submit]")
    page.wait_for_url("**/oppsett")
    window.open("/oppsett/ubrukte-kontoer")
    expect(page.locator(f"{FORM} [name=erase_days]")).to_have_value("400")
    page.fill(f"{FORM} [name=erase_days]", before[2])
    page.click(f"{FORM} [type=submit]")
    page.wait_for_url("**/oppsett")
