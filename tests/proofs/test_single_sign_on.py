"""A login in Chromium through `oidc-provider`, with that package's own login and consent pages."""

from __future__ import annotations

import json
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Route, expect, sync_playwright

from deploy.local.control import Control
from deploy.local.testbed import Testbed
from tests.browser.conftest import ARGUMENTS, CHROMIUM
from tests.journeys.conftest import STAFF
from tests.journeys.phones import Phones
from tests.support.servers.oidc import CLIENT_ID, CLIENT_SECRET, oidc_server

pytestmark = pytest.mark.proof


def only_loopback(route: Route) -> None:
    """Block requests to external hosts, because the SSO provider's pages load a web font."""
    if urlsplit(route.request.url).hostname in ("127.0.0.1", "operator.localhost"):
        route.continue_()
    else:
        route.abort()


def use_provider(testbed: Testbed, issuer: str) -> None:
    provider = {
        "utility": "fjordby",
        "name": "Fjordby ID",
        "issuer": issuer,
        "client_id": CLIENT_ID,
        "prompt": "consent",
        "roles": {"sak": ["caseworker"]},
    }
    settings = {
        "OIDC_PROVIDERS": json.dumps([provider]),
        "OIDC_CLIENT_SECRETS": json.dumps({"fjordby": CLIENT_SECRET}),
    }
    control = Control(testbed.data.root)
    control.stop("identity")
    control.start("identity", settings)
    control.wait_ready("identity")


def test_a_caseworker_logs_in_through_an_independent_provider() -> None:
    email, mobile = STAFF["caseworker"]
    with (
        Testbed() as testbed,
        oidc_server(f"{testbed.here.operator_url}/logg-inn/tilbyder/svar") as server,
        sync_playwright() as playwright,
    ):
        server.set_account("sara", {"email": email, "email_verified": True, "roles": ["sak"]})
        use_provider(testbed, server.issuer)
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=ARGUMENTS)
        page = browser.new_page(locale="nb-NO", service_workers="block")
        page.route("**/*", only_loopback)
        page.goto(f"{testbed.here.operator_url}/logg-inn?til=/min-side")
        page.get_by_role("link", name="Logg inn med Fjordby ID").click()
        page.fill("[name=login]", "sara")
        page.fill("[name=password]", "any")
        page.get_by_role("button", name="Sign-in").click()
        with Phones(testbed.here.sandbox_url).code_to(mobile) as code:
            page.get_by_role("button", name="Continue").click()
            page.fill("[name=code]", code())
        page.click("main form:has([name=code]) [type=submit]")
        page.wait_for_url("**/min-side")
        expect(page.locator("main")).to_contain_text(email)
        browser.close()
