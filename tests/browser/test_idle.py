"""An idle session ends, with a warning a minute ahead and a button that extends it."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import Enter
from tests.journeys.conftest import STAFF

MINUTE = 60_000


def open_start_page(enter):
    """Open the start page; return it and the session's remaining milliseconds.

    The remaining time varies, because earlier tests may have used the same session.
    """
    window = enter("operator")
    window.log_in(*STAFF["caseworker"])
    window.page.clock.install()
    window.open("/")
    left = int(window.page.locator("#idle").get_attribute("data-seconds")) * 1000
    assert 13 * MINUTE < left <= 15 * MINUTE
    return window.page, left


def test_the_user_is_warned_a_minute_ahead_and_extends_the_session(enter: Enter) -> None:
    page, left = open_start_page(enter)
    warning = page.locator("#idle")
    page.clock.run_for(left - 2 * MINUTE)
    expect(warning).to_be_hidden()
    page.clock.run_for(MINUTE + 10_000)
    expect(warning).to_be_visible()
    expect(warning).to_contain_text("under ett minutt")
    with page.expect_response("**/api/v1/me") as extended:
        warning.get_by_role("button").click()
    assert extended.value.ok
    expect(warning).to_be_hidden()


def test_typing_extends_the_session_without_a_warning(enter: Enter) -> None:
    page, left = open_start_page(enter)
    page.clock.run_for(left // 2 - MINUTE)
    with page.expect_response("**/api/v1/me") as extended:
        page.keyboard.press("Shift")
        page.clock.run_for(2 * MINUTE)
    assert extended.value.ok
    page.clock.run_for(left // 2 - MINUTE - 40_000)
    expect(page.locator("#idle")).to_be_hidden()
