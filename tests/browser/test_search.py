"""The keys that focus the staff's search field."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.journeys.conftest import STAFF


@pytest.mark.parametrize("width", [390, 1280])
def test_a_key_focuses_the_search_field(new_client: NewWindow, width: int) -> None:
    window = new_client("operator", viewport={"width": width, "height": 900})
    window.log_in(*STAFF["registrar"])
    page = window.page
    field = page.get_by_role("searchbox", name="Søk i portalen")
    page.keyboard.press("/")
    expect(field).to_be_focused()
    page.keyboard.type("Vannplan")
    page.keyboard.press("Enter")
    page.locator("#treff-firms a", has_text="Se alle").click()

    page.wait_for_url("**/foretak?q=Vannplan")
    page.locator("main [type=search]").press("/")
    expect(page.locator("main [type=search]")).to_be_focused()
    page.keyboard.press("Control+k")
    expect(field).to_be_focused()
