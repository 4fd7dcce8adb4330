"""The case page shows the case's location and links to open cases nearby."""

from __future__ import annotations

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, canvas, has_mark, look
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.forms import PROPERTY
from tests.support.waiting import until

PLACES = ({"lat": 60.4512, "lon": 5.4613}, {"lat": 60.4515, "lon": 5.4613})
"""Two positions a few dozen metres apart."""


def test_a_case_is_on_the_map_with_its_neighbours(
    new_client: NewWindow, testbed: Description
) -> None:
    firm = new_client(viewport=SIZES[0])
    firm.log_in(*FIRM_ADMIN)
    here, near = (received(testbed, "RORM", properties=[PROPERTY | place]) for place in PLACES)
    caseworker = new_client("operator", viewport=SIZES[1])
    caseworker.log_in(*STAFF["caseworker"])
    for name, reader in (("firm", firm), ("staff", caseworker)):
        page = reader.page
        reader.open(f"/saker/{here}#om-saken")
        canvas(page).scroll_into_view_if_needed()
        until(lambda page=page: has_mark(page), what="the case on its page")
        look(page, f"case-{name}")
        page.get_by_role("link", name="Større kart").click()
        page.wait_for_url("**/kart")
        expect(page.locator(f"main a[href='/saker/{near}']")).to_contain_text("Rørleggermelding")
        until(lambda page=page: has_mark(page), what="the case on the larger map")
        look(page, f"around-{name}")
