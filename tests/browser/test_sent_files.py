"""Unsent files do not become case documents, and removed files are not shown anywhere."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Locator, expect

from deploy.local.description import Description
from tests.browser import notice
from tests.browser.conftest import NewWindow, Window
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.support.waiting import until

WRONG, RIGHT = "feil-motiv.jpg", "stoppekran.jpg"


def documents_of(window: Window, case_id: str) -> Locator:
    """Reload the case page and return its document list."""
    window.open(f"/saker/{case_id}")
    return window.page.locator("#dokumenter")


@pytest.fixture
def photos(inputs: dict[str, Path], tmp_path: Path) -> dict[str, Path]:
    """Create two photos with unique file names."""
    files = {name: tmp_path / name for name in (WRONG, RIGHT)}
    for file in files.values():
        file.write_bytes(inputs["grøft med posisjon.jpg"].read_bytes())
    return files


@pytest.fixture
def asked(testbed: Description) -> str:
    """Return the id of a case with a one-item deficiency letter."""
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as caseworker:
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        case_id = str(sent_in(firm, "RORM")["case_id"])
        caseworker.act(case_id, "assign")
        missing = [{"code": "other", "text": "Legg ved bilde av grøften."}]
        caseworker.act(case_id, "request_information", missing=missing)
    return case_id


def test_removed_photo_is_never_shown_and_the_right_one_is_sent_once(
    new_client: NewWindow, photos: dict[str, Path], asked: str
) -> None:
    firm = new_client(viewport={"width": 390, "height": 844})
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"])
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{asked}")
    item = firm.page.locator("#mangler .item")
    item.locator("input[type=file]").set_input_files([*photos.values()])
    expect(item.locator("[data-kept] .file")).to_have_count(2)
    expect(item).to_contain_text(f"Dette er den samme filen som {WRONG}")
    wrong = item.locator(".file", has=firm.page.locator(".name", has_text=WRONG))
    wrong.locator("[data-drop]").click()
    expect(item.locator("[data-kept] .file")).to_have_count(1)
    expect(item).not_to_contain_text("den samme filen")
    expect(documents_of(caseworker, asked)).not_to_contain_text("feil-motiv")

    firm.page.reload()
    expect(item.locator("[data-kept] .file")).to_have_count(1)
    firm.press("Send svar")
    expect(firm.page.locator("#hode")).to_contain_text("Svar levert")
    journal = documents_of(caseworker, asked)
    expect(journal.locator("li", has_text="stoppekran")).to_have_count(1)
    expect(journal.locator("li", has_text="stoppekran")).to_contain_text("Dok.")
    expect(journal).not_to_contain_text("feil-motiv")


def test_message_with_a_rejected_file_is_sent_only_on_retry(
    new_client: NewWindow, photos: dict[str, Path], asked: str, tmp_path: Path
) -> None:
    firm, caseworker = new_client(), new_client("operator")
    caseworker.log_in(*STAFF["caseworker"])
    program = tmp_path / "program.exe"
    program.write_bytes(b"MZ")
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{asked}")
    firm.page.fill("[name=message_text]", "Se bildet av stoppekranen.")
    firm.page.set_input_files("[name=message_files]", [photos[RIGHT], program])
    firm.press("Send beskjed")
    expect(firm.page.locator("main")).to_contain_text("Denne filtypen kan ikke")
    expect(documents_of(caseworker, asked)).not_to_contain_text("stoppekran")

    firm.press("Send beskjed")
    expect(firm.page.locator("#meldinger")).to_contain_text("Se bildet av stoppekranen.")
    expect(documents_of(caseworker, asked).locator("li", has_text="stoppekran")).to_have_count(1)


def test_draft_names_its_rejected_file_and_deletion_needs_confirming(
    new_client: NewWindow, tmp_path: Path
) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    case_id = notice.begin(firm)
    firm.open(f"/saker/{case_id}/skjema/attachments")
    expect(firm.page.locator('[data-kind="FOTO"]')).to_contain_text("Høyst 20 filer.")
    false = tmp_path / "falsk.pdf"
    false.write_bytes(b"MZ er ikke en PDF")
    notice.attach(firm.page, "LEDNINGSKART", [false])
    rejected = firm.page.locator('[data-kind="LEDNINGSKART"] .file[data-state=rejected]')
    expect(rejected).to_contain_text("Avvist.")  # updated live
    check = f"fetch('/api/v1/cases/{case_id}/check').then((answer) => answer.text())"
    until(lambda: "document_rejected" in firm.page.evaluate(check), what="the rejection in cases")
    firm.press("Til oppsummering")
    problem = firm.page.locator(".summary")
    expect(problem).to_contain_text("Fjern falsk.pdf. Dette er ikke en PDF-fil.")

    firm.press("Flere valg")
    firm.press("Slett utkastet")
    expect(firm.page.locator("main")).to_contain_text("Det kan ikke angres.")
    firm.press("Ja, slett utkastet")
    firm.page.wait_for_url("**/saker?vis=kladder")
    expect(firm.page.locator(f'a[href="/saker/{case_id}"]')).to_have_count(0)


def test_a_verdict_that_precedes_the_upload_response_is_shown(
    new_client: NewWindow, tmp_path: Path
) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    case_id, page, held = notice.begin(firm), firm.page, []
    page.route("**/api/v1/events*", lambda route: route.abort())  # no later event refreshes the row
    page.route("**/uploads/*/complete", lambda route: held.append((route, route.fetch())))
    firm.open(f"/saker/{case_id}/skjema/attachments")
    false = tmp_path / "falsk.pdf"
    false.write_bytes(b"MZ er ikke en PDF")
    box = page.locator('[data-kind="LEDNINGSKART"]')
    box.locator("input[type=file]").set_input_files(false)

    documents = f"fetch('/api/v1/cases/{case_id}/documents').then((answer) => answer.text())"
    until(lambda: '"rejected"' in page.evaluate(documents) and held, what="the verdict")
    [(route, response)] = held
    route.fulfill(response=response)

    expect(box.locator(".file[data-state=rejected]")).to_contain_text("Avvist.")
