"""Changes to a sent deficiency letter, as the caseworker and the firm see them."""

from __future__ import annotations

from datetime import timedelta

from playwright.sync_api import expect

from deploy.local.description import Description
from services.chassis import clock
from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor


def test_letter_gets_a_new_date_and_the_case_proceeds_unanswered(
    testbed: Description, new_client: NewWindow
) -> None:
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as caseworker:
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        case_id = sent_in(firm, "RORM")["case_id"]
        caseworker.act(case_id, "assign")
        requested = [{"code": "clarify", "text": text} for text in ("Hvor dypt?", "Hvem graver?")]
        caseworker.act(case_id, "request_information", missing=requested)
    desk = new_client("operator", viewport=SIZES[1])
    desk.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    expect(desk.page.locator("main")).to_contain_text("Kontakt i foretaket")
    date_form = desk.page.locator("form[action$='/svarfrist']")
    desk.press("Endre svarfristen")
    date_form.locator("[name=due_on]").fill("2120-01-01")
    date_form.locator("[type=submit]").click()
    expect(desk.page.get_by_role("alert")).to_contain_text("mer enn tolv uker fram i tid")
    expect(date_form.locator("[name=confirmed]")).to_be_visible()
    look(desk.page, "svarfrist")
    later = clock.today() + timedelta(days=30)
    date_form.locator("[name=due_on]").fill(later.isoformat())
    date_form.locator("[type=submit]").click()
    expect(desk.page.locator("#tidslinje")).to_contain_text("Ny svarfrist på mangelbrevet")

    desk.press("Frafall punkter")
    waiving = desk.page.locator("form[action$='/frafall']")
    waiving.get_by_text("Hvor dypt?").click()
    waiving.locator("[name=reason]").fill("Det står i tegningen.")
    look(desk.page, "frafall")
    waiving.locator("[type=submit]").click()
    expect(desk.page.locator("#mangler")).to_contain_text("Frafalt")
    phone = new_client(viewport=SIZES[0])
    phone.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    expect(phone.page.locator("#mangler .item").first).to_contain_text("Frafalt")
    look(phone.page, "frafalt-hos-foretaket")
    phone.page.close()  # axe leaves markup that a live update would carry over

    desk.press("Trekk mangelbrevet")
    withdrawing = desk.page.locator("form[action$='/withdraw_letter']")
    withdrawing.locator("[name=reason]").fill("Vi har det vi trenger.")
    withdrawing.locator("[type=submit]").click()
    expect(desk.page.locator("#hode")).to_contain_text("Under behandling")
    desk.press("Foreslå vedtak")
    proposing = desk.page.locator("form[action$='/foresla']")
    proposing.locator("[value=approved]").check()
    proposing.locator("[name=text]").fill("Etter normen.")
    proposing.get_by_role("button", name="Foreslå vedtak").click()
    desk.press("Ta tilbake forslaget")
    expect(proposing.locator("[name=text]")).to_have_value("Etter normen.")
    look(desk.page, "forslag")
