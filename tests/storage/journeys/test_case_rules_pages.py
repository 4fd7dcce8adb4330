"""Rules and opinions, from the administrator's pages to the firm's letter."""

from __future__ import annotations

from tests.journeys.cases import received, sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.test_main_job_api import the_letter

NAME = "Hage og sprinkler"
GARDEN = "Hagevann eller kun vann"


def begin_rule(administrator, kind, button):
    administrator.open("/regler").fill("code", "VMAL", f"form:has(#code-{kind})")
    administrator.press(button).fill("Navn på regelen", NAME)
    administrator.check(GARDEN)
    administrator.check("Ja", "fieldset:has(> legend:-soup-contains('Har bygget sprinkler?'))")


def test_rules_made_in_the_form_route_and_accept_a_notice(new_tab, firm_admin, phones):
    administrator = new_tab("administrator", "/regler")
    begin_rule(administrator, "routing", "Ny regel for fordeling")
    administrator.press("Lagre regelen")
    assert "Velg en sone eller en saksbehandler" in administrator.text(".summary")
    assert administrator.value(GARDEN)
    administrator.fill("Til sone", "nord")
    administrator.press("Lagre regelen")
    begin_rule(administrator, "acceptance", "Ny regel for automatisk behandling")
    administrator.press("Lagre regelen").press("Slå på", f"li:-soup-contains('{NAME}')")
    assert len(administrator.all(f"button:-soup-contains('Slå av'):-soup-contains('{NAME}')")) == 2

    answers = {"meter_use": ["garden"], "has_sprinkler": True, "photos": ["måler.jpg"]}
    case = sent_in(firm_admin, "VMAL", **answers)

    assert the_letter(firm_admin, case["case_id"], "acceptance")
    mail = phones.next_to(FIRM_ADMIN[0], set(), holding=f"«{NAME}», utgave 2")
    assert case["number"] in mail["body"]
    assert case["zone"] == "nord"
    administrator.open(f"/saker/{case['case_id']}")
    assert administrator.texts("#regler a") == [f"{NAME}, utgave 1", f"{NAME}, utgave 2"]
    assert "Behandlet automatisk" in administrator.text("#tidslinje")


def test_unit_is_asked_for_an_opinion_and_answers(new_tab, testbed, phones):
    case_id, unit = received(testbed, "VMAL"), "Trykkgruppen"
    administrator = new_tab("administrator", "/enheter")
    administrator.fill("Navn", unit)
    administrator.check("Sondre Sone")
    administrator.press("Lagre enheten")

    caseworker = new_tab("caseworker", f"/saker/{case_id}").follow("Be en annen enhet om uttalelse")
    caseworker.check(unit)
    caseworker.fill("Hva vil du vite?", "Er det <b>trykk</b> nok?")
    assert "Er det <b>trykk</b> nok?" in caseworker.press("Be om uttalelse").text("#uttalelser")
    phones.next_to(STAFF["zone"][0], set(), holding=f"ber {unit} om uttalelse")

    zone = new_tab("zone", "/uttalelser").follow(within=f"main a[href^='/saker/{case_id}']")
    zone.fill(f"Uttalelse fra {unit}", "Ja, 5 bar.")
    zone.press("Send uttalelsen")

    phones.next_to(STAFF["caseworker"][0], set(), holding=f"har svart for {unit}")
    caseworker.press("Trekk forespørselen")  # on the page loaded before the answer
    assert "besvart eller trukket" in caseworker.text(".summary")
    assert "Ja, 5 bar." in caseworker.text()
