"""An idle session ends, with a warning a minute ahead and a button that extends it."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.journeys.conftest import STAFF

MINUTE = 60_000
COUNT_EXTENSIONS = """() => {
    const send = window.fetch;
    window.extensions = 0;
    window.fetch = (url, options) => {
        if (url === "/api/v1/me" && !options.headers?.["X-Unattended"]) window.extensions += 1;
        return send(url, options);
    };
}"""


def open_start_page(new_client):
    """Open the start page; return it and the session's remaining milliseconds.

    The remaining time varies, because earlier tests may have used the same session.
    """
    window = new_client("operator")
    window.log_in(*STAFF["caseworker"])
    window.page.clock.install()
    window.open("/")
    left = int(window.page.locator("#idle").get_attribute("data-seconds")) * 1000
    assert 13 * MINUTE < left <= 15 * MINUTE
    return window.page, left


def test_the_user_is_warned_a_minute_ahead_and_extends_the_session(new_client: NewWindow) -> None:
    page, left = open_start_page(new_client)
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


def test_timeout_counts_from_the_last_key_press(new_client: NewWindow) -> None:
    page, _ = open_start_page(new_client)
    page.evaluate(COUNT_EXTENSIONS)
    page.clock.run_for(2 * MINUTE)
    page.keyboard.press("Shift")
    assert page.evaluate("window.extensions") == 1
    page.clock.run_for(12 * MINUTE)
    assert page.evaluate("window.extensions") == 1
