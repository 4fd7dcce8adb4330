"""Rules and opinions, from the administrator's pages to the firm's letter, without JavaScript."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.journeys.cases import received, sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import the_letter
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.waiting import until

RARE_ANSWERS = {"meter_use": ["garden"], "has_sprinkler": True}
"""No other test submits these, so the rules do not affect its cases on the shared instance."""


@pytest.fixture
def name(testbed: Description) -> Iterator[str]:
    """A unique name. Rules and units that have it are deleted after the test."""
    unique = f"Prøve {seeded.word()}"
    yield unique
    with Visitor(testbed, "operator") as administrator:
        administrator.log_in(*STAFF["administrator"])
        for rule in administrator.get("/operator/case-rules")["items"]:
            if rule["terms"]["name"] == unique:
                administrator.request_json("DELETE", f"/operator/case-rules/{rule['rule_id']}")
        for unit in administrator.get("/operator/units")["items"]:
            if unit["name"] == unique:
                administrator.request_json("DELETE", f"/operator/units/{unit['unit_id']}")


def staff(new_client: NewWindow, role: str) -> Window:
    window = new_client("operator", java_script_enabled=False)
    window.log_in(*STAFF[role])
    return window


def begin_rule(administrator: Window, kind: str, button: str, name: str) -> None:
    page = administrator.page
    administrator.open("/regler")
    page.select_option(f"#code-{kind}", "VMAL")
    administrator.press(button)
    page.get_by_label("Navn på regelen").fill(name)
    administrator.press("Måleren")
    page.get_by_label("Hagevann eller kun vann").check()
    page.get_by_role("group", name="Har bygget sprinkler?").get_by_label("Ja").check()


def test_rules_made_in_the_form_route_and_accept_a_notice(
    new_client: NewWindow, testbed: Description, phones: Phones, name: str
) -> None:
    administrator = staff(new_client, "administrator")
    page = administrator.page
    begin_rule(administrator, "routing", "Ny regel for fordeling", name)
    administrator.press("Lagre regelen")
    expect(page.locator(".summary")).to_contain_text("Velg en sone eller en saksbehandler")
    expect(page.get_by_label("Hagevann eller kun vann")).to_be_checked()
    page.get_by_label("Til sone").select_option("nord")
    administrator.press("Lagre regelen")
    begin_rule(administrator, "acceptance", "Ny regel for automatisk behandling", name)
    administrator.press("Lagre regelen")
    page.get_by_role("button", name=f"Slå på : {name}").click()
    expect(page.get_by_role("button", name=f"Slå av : {name}")).to_have_count(2)

    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        case = sent_in(firm, "VMAL", **RARE_ANSWERS, photos=["måler.jpg"])
        until(lambda: the_letter(firm, case["case_id"], "acceptance"), what="the letter")

    mail = phones.next_to(FIRM_ADMIN[0], set(), holding=f"«{name}», utgave 2")
    assert case["number"] in mail["body"]
    assert case["zone"] == "nord"
    administrator.open(f"/saker/{case['case_id']}")
    expect(page.locator("#regler a")).to_have_text([f"{name}, utgave 1", f"{name}, utgave 2"])
    expect(page.locator("#tidslinje")).to_contain_text("Behandlet automatisk")


def test_unit_is_asked_for_an_opinion_and_answers(
    new_client: NewWindow, testbed: Description, phones: Phones, name: str
) -> None:
    case_id = received(testbed, "VMAL")
    administrator, caseworker, zone = (
        staff(new_client, role) for role in ("administrator", "caseworker", "zone")
    )
    administrator.open("/enheter")
    administrator.page.get_by_label("Navn").fill(name)
    administrator.page.get_by_label("Sondre Sone").check()
    administrator.press("Lagre enheten")

    caseworker.open(f"/saker/{case_id}")
    caseworker.page.get_by_role("link", name="Be en annen enhet om uttalelse").click()
    caseworker.page.get_by_label(re.compile(name)).check()
    caseworker.page.get_by_label("Hva vil du vite?").fill("Er det <b>trykk</b> nok?")
    caseworker.press("Be om uttalelse")
    expect(caseworker.page.locator("#uttalelser")).to_contain_text("Er det <b>trykk</b> nok?")
    phones.next_to(STAFF["zone"][0], set(), holding=f"ber {name} om uttalelse")

    zone.open("/uttalelser")
    zone.page.locator(f"main a[href^='/saker/{case_id}']").click()
    zone.page.get_by_label(f"Uttalelse fra {name}").fill("Ja, 5 bar.")
    zone.press("Send uttalelsen")

    phones.next_to(STAFF["caseworker"][0], set(), holding=f"har svart for {name}")
    caseworker.press("Trekk forespørselen")  # on the page loaded before the answer
    expect(caseworker.page.locator(".summary")).to_contain_text("besvart eller trukket")
    expect(caseworker.page.locator("main")).to_contain_text("Ja, 5 bar.")
