"""Staff confirm objections in the preview and on the case, and undo a mistaken acceptance."""

from __future__ import annotations

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.maps import look
from tests.browser.test_as_built import deliver_all, permitted
from tests.browser.test_axe import WIDE
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor

STOP = "NB: feil adresse. Ikke behandle denne meldingen."


def opposed(testbed: Description) -> str:
    case_id = received(testbed, "VMAL")
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        firm.post(f"/cases/{case_id}/messages", {"kind": "notice", "text": STOP})
    return case_id


def test_preview_accepts_only_with_a_confirmation(
    testbed: Description, new_client: NewWindow
) -> None:
    case_id, desk = opposed(testbed), new_client("operator", viewport=WIDE)
    desk.log_in(*STAFF["caseworker"])
    preview = desk.page.locator("#forhandsvisning")
    for confirmed, result in ((False, "har sendt en beskjed"), (True, "tatt til etterretning")):
        desk.open(f"/?vis=alle&se={case_id}")
        expect(preview).to_contain_text(STOP)
        preview.get_by_role("checkbox").set_checked(confirmed)
        look(desk.page, "objections-preview")
        preview.locator("[data-main-action]").click()
        expect(desk.page.locator("#resultat")).to_contain_text(result)


def test_message_is_confirmed_and_the_acceptance_undone_without_scripts(
    testbed: Description, new_client: NewWindow
) -> None:
    case_id, desk = opposed(testbed), new_client("operator", java_script_enabled=False)
    desk.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    page = desk.page
    page.click("[data-main-action]")
    expect(page.locator(".summary")).to_contain_text("har sendt en beskjed")
    expect(page.locator("#innvendinger")).to_contain_text(STOP)
    page.check("#innvendinger input")
    desk.finish("Ta til etterretning")

    page.click("summary:has-text('Angre og åpne')")
    page.fill("#f-angre-etterretning-reason", "Feil adresse")
    page.click("#skjema-angre-etterretning button")
    expect(page.locator("#tidslinje")).to_contain_text("ikke lenger tatt til etterretning")


def test_survey_that_differs_is_approved_with_a_reason(
    testbed: Description, new_client: NewWindow
) -> None:
    with (
        Visitor(testbed) as firm,
        Visitor(testbed, "operator") as siri,
        Visitor(testbed, "operator") as geir,
    ):
        firm.log_in(*FIRM_ADMIN)
        siri.log_in(*STAFF["caseworker"])
        geir.log_in(*STAFF["approver"])
        case_id = permitted(firm, siri, geir)
        deliver_all(firm, case_id)
        firm.act(case_id, "deliver_final_documentation")
    desk = new_client("operator", viewport=WIDE)
    desk.log_in(*STAFF["caseworker"])
    desk.open_compared(case_id)
    page = desk.page
    desk.open("/dokumentasjon")
    look(page, "objections-documentation")
    page.click(f"li:has-text('Avvik i innmålingen') a[href='/saker/{case_id}']")
    expect(page.get_by_role("link", name="Se 2 avvik")).to_be_in_viewport()
    page.check("#innvendinger input")
    page.click("[data-main-action]")
    expect(page.locator(".summary")).to_contain_text("ikke forklart avviket")
    look(page, "objections-case")
    page.get_by_label("Hvorfor kan avviket godtas?").fill("Avtalt på befaring.")
    desk.finish("Godkjenn dokumentasjonen")
    expect(page.locator("#hode")).to_contain_text("Avsluttet")
