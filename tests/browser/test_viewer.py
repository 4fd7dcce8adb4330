"""The document viewer shows a file beside its case while the user writes about it."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.support.inputs import INPUTS
from tests.support.waiting import until

PLAN = "situasjonsplan"
REPORT = "trykkprøving og innmåling.pdf"
METHOD = "metodebeskrivelse.docx"
WRITTEN = "Mål mangler ved kummen."


@pytest.fixture
def case_id(testbed: Description) -> str:
    """Create a case with a plan, plus a long report and a text document sent in a message."""
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as caseworker:
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        case_id = str(sent_in(firm, "RORM")["case_id"])
        sent = [firm.upload(case_id, name, INPUTS[name](), "ANNET") for name in (REPORT, METHOD)]
        message = {"kind": "notice", "text": "Rapporten.", "document_ids": sent}
        firm.post(f"/cases/{case_id}/messages", message)
        until(
            lambda: {firm.get(f"/documents/{each}")["state"] for each in sent} == {"accepted"},
            what="both files",
        )
        caseworker.act(case_id, "assign")
    return case_id


def zoom_of(page: Page) -> str | None:
    return page.locator(".sheet svg").get_attribute("width")


def has_loaded(page: Page) -> None:
    """Wait until the page image has loaded, not just its element."""
    page.locator(".sheet image").wait_for(state="attached")
    page.wait_for_function(
        """async () => {
            const seen = new Image();
            seen.src = document.querySelector('.sheet image').getAttribute('href');
            await seen.decode();
            return seen.naturalWidth > 1000;
        }"""
    )


def test_a_caseworker_reads_a_drawing_and_writes_the_deficiency_beside_it(
    new_client: NewWindow, case_id: str
) -> None:
    caseworker = new_client("operator", viewport=SIZES[1])
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    page = caseworker.page
    caseworker.press("Send mangelbrev")
    page.fill('[name="missing.0.text"]', WRITTEN)

    plan = page.locator("#dokumenter").get_by_role("link", name=PLAN, exact=True).first
    plan.click()
    expect(page.locator(".viewer h2")).to_have_text(PLAN)
    expect(plan).to_be_in_viewport()
    has_loaded(page)
    page.locator('[name="missing.0.text"]').scroll_into_view_if_needed()
    sheet, field = (page.locator(each).bounding_box() for each in (".sheet", "#f-missing-0-text"))
    assert sheet is not None
    assert field is not None
    assert sheet["x"] + sheet["width"] <= field["x"]
    assert sheet["y"] < field["y"] < sheet["y"] + sheet["height"]
    assert page.input_value('[name="missing.0.text"]') == WRITTEN
    look(page, "viewer-1280")

    page.locator(".sheet").focus()
    page.keyboard.press("+")
    expect(page.locator(".sheet svg")).to_have_attribute("width", "150%")
    page.keyboard.press("r")
    expect(page.locator(".sheet image")).to_have_attribute(
        "transform", "translate(842 0) rotate(90)"
    )
    has_loaded(page)
    page.keyboard.press("Escape")
    expect(page.locator(".viewer")).to_have_count(0)
    expect(page.locator("#dokumenter a:focus")).to_have_text(PLAN)
    assert page.input_value('[name="missing.0.text"]') == WRITTEN


def test_a_place_marked_on_a_drawing_is_seen_by_the_firm(
    new_client: NewWindow, case_id: str
) -> None:
    caseworker = new_client("operator", viewport=SIZES[1])
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    page = caseworker.page
    page.locator("#dokumenter").get_by_role("link", name=PLAN, exact=True).first.click()
    has_loaded(page)
    page.get_by_text("Merk en mangel", exact=True).click()
    page.locator(".sheet").click(position={"x": 200, "y": 150})
    expect(page.locator('[name="missing.0.text"]')).to_be_focused()
    expect(page.locator('[name="missing.0.code"]')).to_have_value("replace_document")
    expect(page.locator("[data-marks] text")).to_have_text(["1"])
    page.keyboard.type(WRITTEN)
    look(page, "viewer-marking")
    with page.context.expect_event("response", lambda it: "/forhandsvis/" in it.url) as seen:
        caseworker.press("Forhåndsvis brevet")
    assert seen.value.headers["content-type"] == "application/pdf"
    assert page.input_value('[name="missing.0.text"]') == WRITTEN
    page.locator("form[action$='/mangelbrev'] [type=submit]:has-text('Send mangelbrev')").click()
    expect(page.locator("#mangler")).to_contain_text(WRITTEN)

    firm = new_client(viewport=SIZES[0], java_script_enabled=False)
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    firm.page.locator("#mangler").get_by_role("link", name="Se stedet på tegningen").click()
    expect(firm.page.locator(".viewer .marks text")).to_have_text(["1"])
    expect(firm.page.locator(".marked")).to_contain_text(WRITTEN)
    firm.page.get_by_role("link", name="Les som tekst").click()
    expect(firm.page.locator(".sheet p")).to_contain_text("Målestokk")


def test_lengths_are_measured_against_a_known_length(new_client: NewWindow, case_id: str) -> None:
    caseworker = new_client("operator", viewport=SIZES[1])
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    page = caseworker.page
    page.locator("#dokumenter").get_by_role("link", name=PLAN, exact=True).first.click()
    has_loaded(page)
    page.get_by_text("Mål", exact=True).click()
    sheet = page.locator(".sheet")
    for x, y in ((100, 100), (300, 100)):
        sheet.click(position={"x": x, "y": y})
    page.get_by_label("Lengden av den første streken").fill("40")
    for x, y in ((100, 200), (200, 200)):
        sheet.click(position={"x": x, "y": y})
    expect(page.locator(".measure output")).to_have_text("20 m")
    page.locator("#vist").get_by_role("link", name="Vend").click()
    expect(page.locator("[data-lines] text")).to_have_text(["40 m", "20 m"])
    look(page, "viewer-measured")

    sheet.focus()
    page.keyboard.press("Enter")
    for _ in range(5):
        page.keyboard.press("Shift+ArrowRight")
    page.keyboard.press("Enter")
    expect(page.locator("[data-lines] text")).to_have_count(3)


def test_on_a_phone_without_scripts_each_page_is_a_link(
    new_client: NewWindow, case_id: str
) -> None:
    firm = new_client(viewport=SIZES[0], java_script_enabled=False)
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    page = firm.page
    firm.unfold("Beskjeder")
    page.locator("#meldinger").get_by_role("link", name=REPORT).click()
    expect(page.locator(".viewer [role=status]")).to_contain_text("Side 1 av")
    page.get_by_role("link", name="Neste side").click()
    expect(page.locator(".viewer [role=status]")).to_contain_text("Side 2 av")
    page.get_by_role("link", name="Større").click()
    assert zoom_of(page) == "150%"
    expect(page.locator(".viewer [role=status]")).to_contain_text("Side 2 av")
    page.get_by_role("link", name="Lukk").click()
    expect(page.locator(".viewer")).to_have_count(0)
    firm.unfold("Beskjeder")
    page.locator("#meldinger").get_by_role("link", name=METHOD).click()
    expect(page.locator(".sheet image")).to_be_attached()
    page.get_by_role("link", name="Les som tekst").click()
    expect(page.locator(".sheet p")).to_contain_text("Ledningen legges frostfritt")


def test_viewer_fits_a_phone_and_lists_show_thumbnails(new_client: NewWindow, case_id: str) -> None:
    firm = new_client(viewport=SIZES[0])
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}?dokument=")
    page = firm.page
    firm.unfold("Dokumenter")
    page.locator("#dokumenter").get_by_role("link", name=PLAN, exact=True).first.click()
    has_loaded(page)
    look(page, "viewer-390")
    page.reload()
    expect(page.locator(".viewer h2")).to_have_text(PLAN)
    expect(page.locator("#dokumenter .thumb").first).to_be_attached()
