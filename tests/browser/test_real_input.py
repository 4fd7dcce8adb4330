"""A sanitary application from draft to closed, with files as real programs write them."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path

import pytest
from playwright.sync_api import expect

from services.chassis import clock
from tests.browser import notice
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import look
from tests.journeys.conftest import APPLICANT, STAFF
from tests.journeys.phones import Phones
from tests.support.inputs import edit_locked, heic_phone_photo, pdf_fdv_separator
from tests.support.mails import apple_mail_reply
from tests.support.surveys import EAST, NORTH, gmi, sosi


@pytest.fixture
def files(tmp_path: Path) -> dict[str, Path]:
    survey = sosi([("Kum Čáhci", EAST, NORTH, 12.5)], charset="ISO8859-10")
    contents = {
        "plan.pdf": edit_locked(pdf_fdv_separator()),
        "IMG_0042.HEIC": heic_phone_photo(),
        "innmåling.sos": survey.replace("\n", "\r\n").encode("iso8859-10"),
        "innmåling.gmi": gmi(system="").replace("\n", "\r\n").encode("cp1252"),
    }
    for name, content in contents.items():
        (tmp_path / name).write_bytes(content)
    return {name: tmp_path / name for name in contents}


def test_from_draft_to_closed(
    new_client: NewWindow, phones: Phones, files: dict[str, Path]
) -> None:
    firm = new_client(viewport={"width": 390, "height": 844})
    firm.log_in(*APPLICANT)
    earlier_mail = phones.ids(APPLICANT[0])
    case_id = apply(firm, files["plan.pdf"])

    receipt = phones.next_to(APPLICANT[0], earlier_mail, holding=case_id)
    photo = ("IMG_0001.HEIC", heic_phone_photo())
    phones.reply_to(receipt, apple_mail_reply(receipt["body"], "Her er tomta.", photo, "Ring meg."))
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    dialogue = caseworker.page.locator("#meldinger")
    for part in ("Her er tomta.", "Ring meg.", "IMG_0001.HEIC", ".eml"):
        expect(dialogue).to_contain_text(part)
    view(caseworker, "plan.pdf")
    approve(caseworker, new_client("operator"), case_id)

    firm.open(f"/saker/{case_id}")
    firm.press("Meld oppstart")
    firm.page.click("#status a[href='#ferdig']")
    firm.press("Meld ferdig")
    firm.press("Lever dokumentasjon")
    deliver_documentation(firm, files)

    caseworker.open(f"/saker/{case_id}")
    view(caseworker, "IMG_0042.HEIC")
    caseworker.open_compared(case_id)
    expect(caseworker.page.locator("#innvendinger")).to_contain_text("Avvik i innmålingen")
    caseworker.page.check("#innvendinger input")
    caseworker.page.get_by_label("Hvorfor kan avviket godtas?").fill("Avtalt på befaring.")
    caseworker.finish("Godkjenn dokumentasjonen")
    expect(caseworker.page.locator("#hode")).to_contain_text("Avsluttet")
    firm.open(f"/saker/{case_id}")
    expect(firm.page.locator("#hode")).to_contain_text("Avsluttet")


def apply(firm: Window, plan: Path) -> str:
    """Fill in and submit the application; returns the case's id."""
    page = firm.page
    firm.open("/katalog/SAN")
    firm.press("Start utfylling")
    page.wait_for_url("**/skjema/property")
    case_id = page.url.split("/saker/")[1].split("/")[0]
    notice.fill_property(page)
    notice.go_on(firm, "work")

    choices = {"subscription": "repair", "is_urgent": "no"}
    for name, value in choices.items():
        notice.choose(page, name, value)
    notice.choose(page, "building_kind", "business")
    page.fill("[name=description]", notice.WORK)
    page.fill("[name=planned_start]", (clock.today() + timedelta(days=30)).isoformat())
    notice.go_on(firm, "pipes")
    notice.choose(page, "stop_valve", "existing")
    page.select_option('[name="pipes.0.service"]', "water")
    page.fill('[name="pipes.0.dimension"]', "32")
    page.select_option('[name="pipes.0.material"]', "pe")
    notice.go_on(firm, "drainage")
    notice.go_on(firm, "parties")

    notice.fill_parties(page)
    page.select_option('[name="firms.0.role"]', "sok")
    page.select_option('[name="firms.0.work_class"]', "tk1")
    page.fill('[name="firms.0.orgnr"]', "Org.nr. 311 153 056")
    page.fill('[name="firms.0.name"]', "Muffe Rør AS")
    notice.go_on(firm, "attachments")

    for kind in ("SITUASJONSPLAN", "ANSVARSRETT", "GJENNOMFORINGSPLAN"):
        notice.attach(page, kind, [plan])
    for name in ("crosses_other_land", "shares_pipe"):
        notice.choose(page, name, "no")
    expect(page.locator(".file[data-state=accepted]")).to_have_count(3)
    firm.press("Til oppsummering")
    page.wait_for_url("**/oppsummering")
    firm.press("Send inn")
    page.wait_for_url(f"**/saker/{case_id}/kvittering")
    return case_id


def view(window: Window, filename: str) -> None:
    """Open the document in the viewer; its first page must be drawn."""
    link = window.page.locator("#dokumenter li", has_text=filename).locator("a[href*='dokument=']")
    link.first.click()
    expect(window.page.locator(".viewer svg image")).to_be_visible()
    expect(window.page.locator(".viewer")).not_to_contain_text("ser tom ut")


def approve(caseworker: Window, approver: Window, case_id: str) -> None:
    caseworker.open(f"/saker/{case_id}")
    caseworker.press("Ta saken")
    caseworker.press("Trenger ikke svar")
    caseworker.press("Foreslå vedtak")
    form = caseworker.page.locator('form[action$="/foresla"]')
    form.locator("[value=approved]").check()
    form.locator("[name=text]").fill("Arbeidet er i samsvar med sanitærreglementet.")
    form.get_by_role("button", name="Foreslå vedtak").click()
    expect(caseworker.page.locator("#status")).to_contain_text("godkjenner")
    approver.log_in(*STAFF["approver"], at=f"/saker/{case_id}")
    approver.finish("Fatt vedtak")
    expect(approver.page.locator("#hode")).to_contain_text("Godkjent")


def deliver_documentation(firm: Window, files: dict[str, Path]) -> None:
    page = firm.page
    photos = page.locator("#del-trench_photos")
    photos.locator("[data-photos] input[type=file]").last.set_input_files(files["IMG_0042.HEIC"])
    expect(photos).to_contain_text("Levert")
    parts = {"as_built_plan": ["plan.pdf"], "survey": ["innmåling.sos", "innmåling.gmi"]}
    for part, names in parts.items():
        item = page.locator(f"#del-{part}")
        if not item.locator("details[open]").count():
            item.locator("summary").click()
        item.locator("input[type=file]").set_input_files([files[name] for name in names])
        accepted = item.locator("[data-kept] .file[data-state=accepted]")
        expect(accepted).to_have_count(len(names))
        item.locator("[type=submit]").last.click()
        expect(item).to_contain_text("Levert")
    survey = page.locator("#del-survey")
    expect(survey.get_by_text("Filen kan leses, og formatet er riktig")).to_have_count(2)
    expect(survey).to_contain_text("Vi har antatt EUREF89 UTM sone 32.")
    look(page, "real-input")
    firm.press("Send dokumentasjonen til kontroll")
