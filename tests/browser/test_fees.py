"""A price is entered, shown to a firm, charged and waived."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from services.chassis import clock
from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.cases import complete_draft, submitted
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.support.waiting import until

PRICE = "1 250,63 kr med mva."


@pytest.fixture
def administrator(testbed: Description) -> Iterator[Visitor]:
    """Log in as the administrator, and end the tests' fees afterwards."""
    with Visitor(testbed, "operator") as visitor:
        visitor.log_in(*STAFF["administrator"])
        yield visitor
        for item in ("case:SLAM", "order:inspection"):
            set_price(visitor, item, 0)


def set_price(administrator: Visitor, item: str, ore: int) -> None:
    price = {"item": item, "amount_ore": ore, "vat_percent": 25}
    administrator.post("/operator/prices", {**price, "applies_from": clock.today().isoformat()})


@pytest.mark.usefixtures("administrator")
def test_a_case_is_priced_charged_and_waived(new_client: NewWindow, testbed: Description) -> None:
    staff = new_client("operator", viewport=SIZES[1])
    staff.log_in(*STAFF["administrator"], at="/priser")
    page = staff.page
    page.get_by_label("Gjelder", exact=True).select_option("case:SLAM")
    page.get_by_label("Mva. i prosent").fill("25")
    page.get_by_label("Pris i kroner").fill("1000,505")
    staff.press("Lagre prisen")
    expect(page.locator("#f-amount-wrong")).to_contain_text("høyst to desimaler")
    page.get_by_label("Pris i kroner").fill("1 000,50")
    staff.press("Lagre prisen")
    expect(page.locator("main")).to_contain_text(PRICE)

    person = new_client(viewport=SIZES[0])
    person.log_in(*FIRM_ADMIN)
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as caseworker:
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        case_id = complete_draft(firm, "SLAM")
        for path in ("/katalog", "/katalog/SLAM", f"/saker/{case_id}/oppsummering"):
            person.open(path)
            expect(person.page.locator("main")).to_contain_text(PRICE)
        number = until(lambda: submitted(firm, case_id))["number"]
        caseworker.act(case_id, "assign")
        firm.act(case_id, "withdraw")

    staff.open("/fakturagrunnlag")
    rows = page.get_by_role("row").filter(has_text=number)
    rows.locator("summary").first.click()
    staff.press("Krediter gebyret")
    expect(page.locator("#f-reason-wrong")).to_be_visible()
    rows.get_by_label("Begrunnelse").first.fill("Sendt ved en feil")
    staff.press("Krediter gebyret")
    expect(rows).to_contain_text(["Kreditert", "Sendt ved en feil"])
    look(page, "invoice-basis-1280")


def test_the_order_form_shows_its_price(
    new_client: NewWindow, administrator: Visitor, approved_case: str
) -> None:
    set_price(administrator, "order:inspection", 100_050)
    person = new_client(viewport=SIZES[0])
    person.log_in(*FIRM_ADMIN, at=f"/saker/{approved_case}/bestill?type=inspection")
    expect(person.page.locator("[data-fee]")).to_contain_text(PRICE)
