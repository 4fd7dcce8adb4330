"""Deficiency letters, versions and appeals in the browser."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path
from zipfile import ZipFile

from playwright.sync_api import expect

from deploy.local.description import Description
from services.chassis import clock
from tests.browser.conftest import NewWindow, Window
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor

COLLEAGUE = ("montor@rorlegger.example", "+4790000002")


def test_a_letter_is_prepared_sent_answered_compared_and_appealed(
    testbed: Description, new_client: NewWindow, inputs: dict[str, Path]
) -> None:
    with Visitor(testbed) as by_api:
        by_api.log_in(*FIRM_ADMIN)
        case_id = sent_in(by_api, "RORM")["case_id"]
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    caseworker.page.click(f'form[action="/saker/{case_id}/ta"] [type=submit]')
    prepare_and_send(caseworker, case_id)

    firm = new_client(viewport={"width": 390, "height": 844})
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    answer(firm)
    caseworker.open(f"/saker/{case_id}/versjoner")
    changed = caseworker.page.get_by_role("row", name="Dimensjon")
    expect(changed).to_contain_text("32")
    expect(changed).to_contain_text("40")

    decide(new_client, caseworker, case_id)
    firm.open(f"/saker/{case_id}")
    firm.press("Flere valg")
    firm.press("Klag på vedtaket")
    firm.page.click('form[action$="/klage"] [type=submit]')
    expect(firm.page.get_by_role("alert")).to_be_visible()
    firm.page.fill('form[action$="/klage"] [name=text]', "Avstanden er målt feil.")
    firm.page.set_input_files("#f-appeal_documents-files", inputs["situasjonsplan.pdf"])
    firm.page.click('form[action$="/klage"] [type=submit]')
    expect(firm.page.locator("#klage")).to_contain_text("Avstanden er målt feil.")
    expect(firm.page.locator("#hode")).to_contain_text("Påklaget")

    send_to_the_appeal_body(caseworker, case_id)
    expect(firm.page.locator("#status")).to_contain_text("Ligger hos klageinstansen")


def send_to_the_appeal_body(caseworker: Window, case_id: str) -> None:
    """Write the letter, download the package, and check that the appeal shows as forwarded."""
    page = caseworker.page
    caseworker.open(f"/saker/{case_id}")
    caseworker.press("Skriv brev til klageinstansen")
    page.fill("#f-oversendelse-reason", "Avstanden er målt på stedet.")
    page.click('form[action$="/oversendelse"] [type=submit]:not([formaction])')
    expect(page.locator("#klage")).to_contain_text("Send den til: Kommunens klagenemnd")
    with page.expect_download() as fetched:
        page.get_by_role("link", name="Last ned som ZIP").click()
    with ZipFile(fetched.value.path()) as package:
        assert any("Oversendelse av klage" in name for name in package.namelist())
    page.click('form[action$="/klageinstans"] [type=submit]')
    expect(page.locator("#status")).to_contain_text("Ligger hos klageinstansen")


def test_two_colleagues_answering_one_letter_lose_nothing(
    testbed: Description, new_client: NewWindow, inputs: dict[str, Path]
) -> None:
    """A rejected answer retains its text and files.

    Overwriting a colleague's answer requires confirmation.
    """
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as caseworker:
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        case_id = sent_in(firm, "RORM")["case_id"]
        caseworker.act(case_id, "assign")
        missing = [
            {"code": "correct_field", "text": "Når begynner dere?", "target": "planned_start"},
            {"code": "correct_field", "text": "For lite", "target": "pipe_dimension"},
        ]
        due_on = (clock.today() + timedelta(days=14)).isoformat()
        caseworker.act(case_id, "request_information", missing=missing, due_on=due_on)
    ada, mons = new_client(), new_client(viewport={"width": 390, "height": 844})
    ada.log_in(*FIRM_ADMIN)
    mons.log_in(*COLLEAGUE)
    for window in (ada, mons):
        window.open(f"/saker/{case_id}")
    items = mons.page.locator("#mangler .item")
    expect(items.nth(0)).to_contain_text("Nå: 1. desember 2026")
    mons.press("Send svar")
    expect(mons.page.get_by_role("alert")).to_contain_text("Svar på punktet, eller skriv")
    expect(items.nth(0).locator("textarea")).to_have_attribute("aria-invalid", "true")
    items.nth(1).locator("[name$='.value']").fill("-5")
    items.nth(1).locator("textarea").fill("Mons sitt svar")
    items.nth(1).locator("input[type=file]").set_input_files(inputs["situasjonsplan.pdf"])
    items.nth(1).locator("[data-kept] .file").wait_for()
    mons.press("Send svar")
    expect(items.nth(1).locator(".wrong")).to_contain_text("Tallet må være minst 10.")
    expect(items.nth(1).locator("[data-kept] .file")).to_contain_text("situasjonsplan.pdf")

    ada.page.locator("#mangler .item").nth(1).locator("textarea").fill("Ada sitt svar")
    ada.press("Send svar")
    expect(ada.page.locator("#mangler .item").nth(1)).to_contain_text("Besvart")
    items.nth(1).locator("[name$='.value']").fill("40")
    mons.press("Send svar")
    expect(mons.page.get_by_role("alert")).to_contain_text("Svar på mangelbrev · Ada")
    expect(items.nth(1)).to_contain_text("Ada sitt svar")
    expect(items.nth(1).locator("textarea")).to_have_value("Mons sitt svar")
    mons.press("Send svar")
    expect(items.nth(1).locator("dd").last).to_have_text("40 mm")
    expect(items.nth(1)).not_to_contain_text("Ada sitt svar")

    mons.page.locator("#mangler textarea").fill("Det siste, fra Mons")
    ada.open(f"/saker/{case_id}")
    ada.page.locator("#mangler textarea").fill("Det siste, fra Ada")
    ada.press("Send svar")
    expect(ada.page.locator("#hode")).to_contain_text("Svar levert")
    expect(ada.page.get_by_role("button", name="Send svar")).to_have_count(0)
    mons.press("Send svar")
    expect(mons.page.get_by_role("alert")).to_contain_text("Svar på mangelbrev · Ada")
    expect(mons.page.locator("[name=text]")).to_have_value("Det siste, fra Mons")


def prepare_and_send(caseworker: Window, case_id: str) -> None:
    """Save a deficiency letter, reopen it, and send it unchanged."""
    page = caseworker.page
    caseworker.open(f"/saker/{case_id}")
    caseworker.press("Send mangelbrev")
    page.select_option("[name='missing.0.code']", "correct_field")
    page.select_option("[name='missing.0.reason']", "contradicts")
    page.select_option("[name='missing.0.target']", "pipe_dimension")
    page.fill("[name='missing.0.text']", "Dimensjonen stemmer ikke med skissen.")
    page.click('form[action$="/mangelbrev"] [value=prepare]')
    caseworker.open(f"/saker/{case_id}")
    caseworker.press("Send mangelbrev")
    expect(page.locator("form[action$='/mangelbrev']")).to_contain_text("Utkast til mangelbrev")
    expect(page.locator("[name='missing.0.text']")).to_have_value(
        "Dimensjonen stemmer ikke med skissen."
    )
    page.click('form[action$="/mangelbrev"] [type=submit]:not([name])')
    expect(page.locator("#hode")).to_contain_text("Mangler opplysninger")


def answer(firm: Window) -> None:
    """Answer the letter with a corrected value in the item's field."""
    page = firm.page
    page.fill("[name$='.value']", "40")
    page.fill("[name^='answers.'][name$='.text']", "Rettet etter skissen.")
    firm.press("Send svar")
    expect(page.locator("#hode")).to_contain_text("Svar levert")


def decide(new_client: NewWindow, caseworker: Window, case_id: str) -> None:
    """Accept the answers, propose a refusal, and have the approver decide it."""
    caseworker.open(f"/saker/{case_id}")
    caseworker.press("Godta svarene")
    caseworker.press("Foreslå vedtak")
    caseworker.page.check('form[action$="/foresla"] [value=refused]')
    caseworker.page.fill('form[action$="/foresla"] [name=text]', "Ikke etter normen.")
    caseworker.page.click('form[action$="/foresla"] [type=submit]')
    approver = new_client("operator")
    approver.log_in(*STAFF["approver"], at=f"/saker/{case_id}")
    approver.finish("Fatt vedtak")
    expect(approver.page.locator("#hode")).to_contain_text("Avslått")
    approver.press("Rett en feil i vedtaket")
    approver.page.fill('form[action$="/rett-vedtak"] [name=text]', "Ikke etter VA-normen.")
    approver.page.fill("#f-rett-vedtak-reason", "Navnet på normen")
    approver.page.click('form[action$="/rett-vedtak"] [type=submit]:not([formaction])')
    expect(approver.page.locator("#status")).to_contain_text("Navnet på normen")
    letters = approver.page.locator("#dokumenter")
    expect(letters).to_contain_text("Vedtak: avslag (rettet)")
