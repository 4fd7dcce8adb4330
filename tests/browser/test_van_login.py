"""Login on a plumber's phone: a passkey alone, a remembered phone and Ansattporten."""

from __future__ import annotations

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.test_security import SECURITY, authenticator, violations
from tests.journeys.accounts import new_account

SIGNED_IN = "body[data-signed-in]"


def test_passkey_alone_logs_in_and_the_phone_is_remembered_after_a_restart(
    testbed: Description, new_client: NewWindow
) -> None:
    account, window = new_account(testbed), new_client()
    page = window.page
    window.log_in_anew(account.email, account.mobile)
    expect(page.locator("#idle")).to_have_count(1)
    authenticator(page)
    window.open(f"{SECURITY}/passnokler")
    window.press("Lag passnøkkel")
    page.wait_for_url("**gjort=passnokkel")
    page.context.clear_cookies()

    window.open(f"/logg-inn?til={SECURITY}")
    page.get_by_label("Husk denne telefonen").check()
    page.get_by_role("button", name="Logg inn med passnøkkel").click()
    page.wait_for_url(f"{window.url}{SECURITY}")
    expect(page.locator("main")).to_contain_text("Passnøkkel uten passord")

    state = page.context.storage_state()
    state["cookies"] = [each for each in state["cookies"] if each["expires"] > 0]
    restarted = new_client(storage_state=state)
    restarted.open(SECURITY)
    expect(restarted.page.locator("main")).to_contain_text("Husket til")
    expect(restarted.page.locator("#idle")).to_have_count(0)
    restarted.log_out()
    expect(restarted.page.locator(SIGNED_IN)).to_have_count(0)

    page.goto(f"{window.url}/uten-nett")
    page.context.clear_cookies()
    page.evaluate("sessionStorage.suggest = 1")
    page.goto(f"{window.url}/logg-inn?til=/min-side", wait_until="commit")
    page.wait_for_url(f"{window.url}/min-side")
    expect(page.locator("#idle")).to_have_count(1)


def test_ansattporten_is_linked_after_a_password_login_and_then_logs_in(
    testbed: Description, new_client: NewWindow
) -> None:
    account, window = new_account(testbed), new_client()
    page = window.page

    def use_ansattporten() -> None:
        window.open("/logg-inn")
        page.get_by_role("link", name="Logg inn med Ansattporten").click()
        page.get_by_role("link", name="Bjørn Brønn for FJORDBY RØR AS").click()

    use_ansattporten()
    expect(page.locator(".summary")).to_contain_text("ikke koblet til brukeren din")
    window.log_in_here(account.email, account.mobile)
    expect(page.locator("h1")).to_have_text("Ansattporten")
    assert violations(page) == []
    page.get_by_role("link", name="Koble til Ansattporten").click()
    page.get_by_role("link", name="Bjørn Brønn").click()
    page.wait_for_url("**gjort=ansattporten")
    page.context.clear_cookies()

    use_ansattporten()
    expect(page.locator(SIGNED_IN)).to_have_count(1)
    window.open(f"{SECURITY}/ansattporten")
    window.press("Fjern koblingen")
    page.wait_for_url("**gjort=ansattporten_fjernet")
    with page.expect_request("**/ansattporten/logout?*"):
        page.click('form[action="/logg-ut"] button')
    page.wait_for_url(f"{window.url}/")
    expect(page.locator(SIGNED_IN)).to_have_count(0)
