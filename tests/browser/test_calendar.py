"""The week view on a phone, and the calendar subscription URL."""

from __future__ import annotations

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.fitting import beyond_the_edge
from tests.browser.test_work import PHONE
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.test_work_api import ordered
from tests.journeys.visitor import Visitor
from tests.storage.cases.complete_forms import COMPLETE


def test_week_view_links_to_the_order_and_offers_a_calendar_feed(
    new_client: NewWindow, testbed: Description, approved_case: str
) -> None:
    with Visitor(testbed) as visitor:
        visitor.log_in(*FIRM_ADMIN)
        order = ordered(visitor, approved_case, "shut_off")
    day = order["window"]["date"]
    firm = new_client(viewport=PHONE)
    firm.log_in(*FIRM_ADMIN, at=f"/kalender?uke={day}")
    what = f"{order['window']['from']}–{order['window']['to']} Stenge vann"
    entries = firm.page.locator(f".agenda li:has(time[datetime='{day}']) .order a")
    expect(entries.filter(has_text=what).first).to_be_visible()
    assert beyond_the_edge(firm.page) == 0

    firm.page.get_by_role("link", name="Få kalenderen").click()
    firm.press("Lag adresse")
    address = firm.page.get_by_label("Kalenderadresse").input_value()
    with Visitor(testbed) as program:
        assert order["order_id"] in program.request("GET", address).text
        firm.open("/min-side/kalender")
        expect(firm.page.get_by_label("Kalenderadresse")).to_have_count(0)
        firm.press("Avslutt")
        assert program.request("GET", address).status_code == 404

    zone = new_client("operator", viewport=PHONE)
    zone.log_in(*STAFF["zone"], at=f"/bestillinger?uke={COMPLETE['RORM']['planned_start']}")
    starts = zone.page.locator("section[aria-labelledby=oppstart]")
    expect(starts.locator(f"a[href='/saker/{approved_case}']")).to_be_visible()
    assert beyond_the_edge(zone.page) == 0
