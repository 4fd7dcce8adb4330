"""Messages between firm and staff on the case pages, with and without JavaScript."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.support.inputs import INPUTS
from tests.support.waiting import until


def test_a_message_appears_on_the_other_side_and_is_answered(
    new_client: NewWindow, testbed: Description, inputs: dict[str, Path]
) -> None:
    firm = new_client()
    case_id = received(testbed, "RORM")
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    caseworker = new_client(
        "operator", java_script_enabled=False, viewport={"width": 390, "height": 844}
    )
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")

    firm.press("Send beskjed")
    expect(firm.page.locator(".summary")).to_contain_text("Dette må fylles ut.")
    firm.page.fill("[name=message_text]", "Kan vi grave på mandag?")
    firm.page.set_input_files("[name=message_files]", [inputs["grøft med posisjon.jpg"]])
    firm.press("Send beskjed")
    expect(firm.page.locator("#meldinger")).to_contain_text("Kan vi grave på mandag?")

    caseworker.open("/?vis=alle")
    expect(caseworker.page.locator("#ko")).to_contain_text("1 ulest beskjed")
    caseworker.open(f"/saker/{case_id}")
    expect(caseworker.page.locator("#meldinger")).to_contain_text("Kan vi grave på mandag?")
    caseworker.press("Skriv et internt notat")
    note = caseworker.page.locator('form[action$="/notat"]')
    expect(note.locator("[type=file]")).to_have_count(0)
    note.get_by_role("button", name="Lagre notat").click()
    expect(caseworker.page.locator(".summary")).to_contain_text("Dette må fylles ut.")
    note.locator("textarea").fill("Sjekk med sonen.")
    note.get_by_role("button", name="Lagre notat").click()
    caseworker.page.check('[name="message_kind"][value="answer"]')
    caseworker.page.fill("[name=message_text]", "Ja, mandag passer.")
    caseworker.press("Send til foretaket")
    expect(caseworker.page.locator("#meldinger li")).to_have_count(3)

    expect(firm.page.locator("#meldinger")).to_contain_text("Ja, mandag passer.")
    expect(firm.page.locator("#meldinger")).not_to_contain_text("Sjekk med sonen.")
    expect(firm.page.locator("#meldinger")).to_contain_text("Lest av")


def test_file_that_arrives_with_a_refresh_stays_on_the_page(
    new_client: NewWindow, testbed: Description
) -> None:
    case_id, photo = received(testbed, "RORM"), "grøft med posisjon.jpg"
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"])
    page = caseworker.page
    page.route("**/api/v1/events*", lambda route: route.abort())  # the test refreshes instead
    caseworker.open(f"/saker/{case_id}")
    refresh = "htmx.ajax('GET', document.getElementById('direkte').getAttribute('hx-get'), {swap: 'none'})"  # noqa: E501 - a script
    page.evaluate(refresh)
    expect(page.locator("#synlige[data-shown]")).to_have_count(1)

    with Visitor(testbed) as firm, Visitor(testbed, "operator") as colleague:
        firm.log_in(*FIRM_ADMIN)
        colleague.log_in(*STAFF["caseworker"])
        file = firm.upload(case_id, photo, INPUTS[photo](), "ANNET")
        message = {"text": "Her er grøfta.", "document_ids": [file]}
        until(lambda: firm.request("POST", f"/cases/{case_id}/messages", json=message).is_success)
        until(lambda: file in colleague.request("GET", f"/cases/{case_id}/documents").text)
    page.evaluate(refresh)

    expect(page.locator("#meldinger")).to_contain_text(photo)
