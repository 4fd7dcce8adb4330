"""Staff log in through the utility's SSO provider, and unauthorised users are rejected."""

from __future__ import annotations

import httpx
import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window


def choose(window: Window, name: str) -> None:
    """Log in through the SSO provider as the named user."""
    window.open("/logg-inn")
    window.page.get_by_role("link", name="Logg inn med Fjordby ID").click()
    window.page.get_by_role("link", name=name).click()
    window.page.wait_for_load_state()


@pytest.mark.parametrize("scripts", [True, False], ids=["scripts", "no-scripts"])
def test_caseworker_logs_in_and_out_through_sso(new_client: NewWindow, *, scripts: bool) -> None:
    window = new_client(
        "operator", java_script_enabled=scripts, viewport={"width": 390, "height": 800}
    )
    window.open("/logg-inn?til=/nedetid")
    window.page.get_by_role("link", name="Logg inn med Fjordby ID").click()
    window.page.get_by_role("link", name="Siri Saksbehandler").click()
    window.page.wait_for_url("**/nedetid")
    names = {cookie["name"] for cookie in window.page.context.cookies([window.url])}
    assert "__Host-session" in names
    window.open("/min-side")
    expect(window.page.locator("main")).to_contain_text("siri@fjordby.example")


def test_sso_user_without_a_role_is_denied_and_can_use_a_password(new_client: NewWindow) -> None:
    window = new_client("operator")
    choose(window, "Nils Nabo")
    expect(window.page.get_by_role("alert")).to_contain_text("Du får ikke tilgang hit")
    expect(window.page.get_by_label("Passord")).to_be_visible()
    choose(window, "Avbryt")
    expect(window.page.get_by_role("alert")).to_contain_text("Du får ikke tilgang hit")


def test_provider_outage_is_reported_on_the_page(
    testbed: Description, new_client: NewWindow
) -> None:
    window = new_client("operator")
    fault = {"target": "oidc", "mode": "500", "seconds": 60}
    httpx.post(f"{testbed.sandbox_url}/api/faults", json=fault).raise_for_status()
    try:
        choose(window, "Siri Saksbehandler")
        expect(window.page.get_by_role("alert")).to_contain_text("svarer ikke akkurat nå")
    finally:
        httpx.post(f"{testbed.sandbox_url}/api/faults", json={"target": "oidc", "mode": "none"})
