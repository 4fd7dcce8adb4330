"""Staff add documents and hide them from the firm, whose open page updates accordingly."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.browser.fitting import beyond_the_edge
from tests.browser.maps import look
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support.waiting import until

PHONE = {"width": 390, "height": 844}
SKETCH = "fdv oljeutskiller.pdf"
REPORT = "Befaringsrapport fra januar"


def put_in(desk: Window, case_id: str, journal_type: str, title: str, file: Path) -> None:
    """Add a document to the case through the form."""
    desk.open(f"/saker/{case_id}")
    desk.press("Legg til dokument")
    desk.page.check(f'[name="entry.journal_type"][value="{journal_type}"]')
    desk.page.fill('[name="entry.title"]', title)
    desk.page.set_input_files("[name=file]", [file])
    desk.press("Legg i saken")


def about(desk: Window, case_id: str, title: str) -> None:
    """Wait for the document to pass inspection and open its page."""
    row = desk.page.locator("#dokumenter li", has_text=title)
    expect(row.locator("a[data-see]")).to_be_visible()
    desk.open(f"/saker/{case_id}")
    row.locator("a", has_text="Om dokumentet").click()
    desk.page.wait_for_url("**/dokumenter/*")


def test_firm_sees_outgoing_documents_and_loses_shielded_ones_at_once(
    new_client: NewWindow, testbed: Description, inputs: dict[str, Path]
) -> None:
    plan = inputs["situasjonsplan.pdf"]
    firm = new_client(viewport=PHONE)
    case_id = received(testbed, "RORM", sketch=[SKETCH])
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    expect(firm.page.locator("#dokumenter")).to_contain_text("Kvittering")
    expect(firm.page.locator("html")).to_have_attribute("data-live", "on")
    firm.unfold("Beskjeder")
    firm.page.fill("[name=message_text]", "Et svar som ikke er sendt")
    desk = new_client("operator", viewport={"width": 1280, "height": 900})
    desk.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")

    desk.press("Legg til dokument")
    desk.press("Legg i saken")
    expect(desk.page.locator(".summary li")).to_have_count(3)
    put_in(desk, case_id, "X", "Notat om grunnforhold", plan)
    about(desk, case_id, "Notat om grunnforhold")
    put_in(desk, case_id, "N", "Spør sonen om kapasitet", plan)
    expect(desk.page.locator("#dokumenter")).to_contain_text("Til oppfølging")
    put_in(desk, case_id, "U", REPORT, plan)
    mine = firm.page.locator("#dokumenter")
    expect(mine).to_contain_text(REPORT)
    expect(mine).to_contain_text("Numre som mangler i rekken")
    expect(firm.page.locator("#tidslinje")).to_contain_text("Dokument lagt i saken")
    for unseen in ("grunnforhold", "kapasitet"):
        expect(firm.page.locator("body")).not_to_contain_text(unseen)

    firm.unfold("Det som er sendt inn")
    expect(firm.page.locator("body")).to_contain_text(SKETCH)
    about(desk, case_id, "fdv oljeutskiller")
    shield(desk, "FORRETNINGSHEMMELIGHETER")
    expect(firm.page.locator("body")).not_to_contain_text("fdv oljeutskiller")
    expect(mine).not_to_contain_text("Kvittering")  # the receipt lists the file names
    desk.open(f"/saker/{case_id}")
    about(desk, case_id, REPORT)
    desk.press("Skjerm dokumentet")
    expect(desk.page.locator(".summary")).to_contain_text("Dette må fylles ut.")
    shield(desk, "SIKRING")
    expect(firm.page.locator("body")).not_to_contain_text(REPORT)
    expect(firm.page.locator("#tidslinje")).not_to_contain_text("Dokument lagt i saken")
    expect(firm.page.locator("[name=message_text]")).to_have_value("Et svar som ikke er sendt")

    desk.press("Opphev skjermingen")
    desk.page.fill("[name=lift_reason]", "Ventilene er sladdet.")
    desk.page.click('form[action$="/vis"] [type=submit]')
    expect(desk.page.locator("main")).not_to_contain_text("Skjermet for foretakene")
    expect(mine).to_contain_text(REPORT)
    firm.open(f"/saker/{case_id}/versjoner")
    expect(firm.page.locator("main")).to_contain_text("Vedlegg")
    expect(firm.page.locator("main")).not_to_contain_text("fdv oljeutskiller")
    assert beyond_the_edge(firm.page) == 0


def test_caseworker_redacts_a_shielded_pdf_and_the_firm_gets_the_copy(
    new_client: NewWindow, testbed: Description
) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    case_id = received(testbed, "RORM", sketch=[SKETCH])
    desk = new_client("operator", viewport={"width": 1280, "height": 900})
    page = desk.page
    desk.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    about(desk, case_id, "fdv oljeutskiller")
    shield(desk, "FORRETNINGSHEMMELIGHETER")
    desk.press("Sladd dokumentet")

    picture = page.locator(".redaction-page[data-drawable] img").first
    until(lambda: picture.evaluate("image => image.naturalWidth"), what="the first page")
    frame = picture.bounding_box()
    page.mouse.move(frame["x"] + 40, frame["y"] + 40)
    page.mouse.down()
    page.mouse.move(frame["x"] + 300, frame["y"] + 120)
    page.mouse.up()
    page.fill("[name=phrases]", "finnes ikke i filen")
    page.fill("[name=title]", "Driftsinstruks uten priser")
    desk.press("Lagre og vis for foretakene")
    expect(page.locator("main")).to_contain_text("finnes ikke i filen: Ingen treff")
    desk.press("Lagre og vis for foretakene")
    expect(page.locator(".summary")).to_contain_text("Teksten på linje 1 finnes ikke")
    expect(page.get_by_label("Område 1")).to_be_checked()

    page.fill("[name=phrases]", "Eksempel Bilverksted\noljeutskiller")
    desk.press("Vis treff")
    expect(page.locator("main")).to_contain_text("Eksempel Bilverksted: 1")
    expect(page.locator(".redaction-page[data-drawable] path").first).to_be_visible()
    look(page, "sladding")
    with page.context.expect_event("response", lambda each: each.url.endswith("/sladd")) as draft:
        page.get_by_role("button", name="Last ned utkast").click()
    assert draft.value.headers["content-type"] == "application/pdf"
    desk.press("Lagre og vis for foretakene")
    expect(page.locator("main")).to_contain_text("Foretakene ser i stedet")
    firm.open(f"/saker/{case_id}")
    expect(firm.page.locator("#dokumenter")).to_contain_text("uten priser")


def shield(desk: Window, basis: str) -> None:
    """Hide the document from firms with the form on its page, citing `basis`."""
    desk.page.select_option("[name=basis]", basis)
    desk.page.fill("[name=reason]", "Skal ikke ut.")
    desk.press("Skjerm dokumentet")
    question = desk.page.locator("[name=confirmed]")
    expect(question.or_(desk.page.get_by_text("Skjermet for foretakene")).first).to_be_visible()
    if question.count():
        question.check()
        desk.press("Skjerm dokumentet")
    expect(desk.page.locator("main")).to_contain_text("Skjermet for foretakene")


def test_documents_are_added_and_shielded_without_scripts_on_a_phone(
    new_client: NewWindow, testbed: Description, inputs: dict[str, Path]
) -> None:
    firm = new_client()
    case_id = received(testbed, "RORM", sketch=[SKETCH])
    desk = new_client("operator", java_script_enabled=False, viewport=PHONE)
    desk.log_in(*STAFF["caseworker"])
    put_in(desk, case_id, "N", "Spør sonen", inputs["situasjonsplan.pdf"])
    row = desk.page.locator("#dokumenter li", has_text="Spør sonen")
    expect(row).to_contain_text("Internt, skal følges opp")
    for _ in range(20):
        if row.locator("a[data-see]").count():
            break
        desk.open(f"/saker/{case_id}")
    row.locator("a", has_text="Om dokumentet").click()
    desk.page.wait_for_load_state()
    desk.press("Merk som fulgt opp")
    expect(desk.page.locator("main")).to_contain_text("Fulgt opp av Siri Saksbehandler")
    shield(desk, "ORGANINTERNT")
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    expect(firm.page.locator("#dokumenter")).not_to_contain_text("Spør sonen")
