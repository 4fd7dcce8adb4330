"""A firm's administrator creates an API key, sees it once, and revokes it."""

from __future__ import annotations

import httpx
import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.fitting import beyond_the_edge
from tests.journeys.conftest import FIRM_ADMIN

PATH = "/foretak/api-nokler"


def requested_with(testbed: Description, secret: str) -> int:
    """Return the status of an API request made with the key."""
    headers = {"Host": f"localhost:{testbed.port}", "Authorization": f"Bearer {secret}"}
    return httpx.get(f"http://127.0.0.1:{testbed.port}/api/v1/cases", headers=headers).status_code


@pytest.mark.parametrize("scripts", [True, False], ids=["scripts", "no-scripts"])
def test_key_is_created_shown_once_and_revoked(
    testbed: Description, new_client: NewWindow, *, scripts: bool
) -> None:
    window = new_client(java_script_enabled=scripts, viewport={"width": 390, "height": 800})
    window.log_in(*FIRM_ADMIN, at="/foretaket")
    window.page.get_by_role("link", name="API-nøkler").click()

    window.press("Lag nøkkel")
    summary = window.page.get_by_role("alert")
    expect(summary).to_contain_text("Noen av feltene må rettes")
    assert summary.get_by_role("link").count() == 2

    name = f"Timeliste {'med' if scripts else 'uten'}"
    window.page.get_by_label("Navn").fill(name)
    window.page.get_by_label("Lese saker").check()
    window.press("Lag nøkkel")
    secret = window.page.get_by_label("Nøkkelen", exact=True).input_value()
    assert secret.startswith("epk_")
    assert requested_with(testbed, secret) == 200

    window.open(PATH)
    assert secret not in window.page.content()
    expect(window.page.get_by_role("heading", name=name)).to_be_visible()
    window.page.get_by_role("button", name=f"Fjern {name}").click()
    expect(window.page.get_by_role("status").first).to_contain_text("Nøkkelen er fjernet")
    expect(window.page.get_by_role("heading", name=name)).to_have_count(0)
    assert beyond_the_edge(window.page) == 0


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
