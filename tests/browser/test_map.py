"""A position is set on the map, by geolocation, or in the coordinate field."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import ViewportSize, expect

from tests.browser import notice
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import PLACE, SIZES, canvas, has_mark, look
from tests.journeys.conftest import FIRM_ADMIN
from tests.support.waiting import until

POSITION = '[name="properties.0.position"]'
LIBRARY = re.compile(r"/static/(openlayers|map-\w+)\.\w+\.js")


def stored_point(firm: Window) -> list[float]:
    """Return the property's coordinates as stored in the draft."""
    case_id = firm.page.url.split("/saker/")[1].split("/")[0]
    draft = firm.page.request.get(f"{firm.url}/api/v1/cases/{case_id}").json()
    return [
        place[part]
        for place in draft["values"].get("properties", [])
        for part in ("lat", "lon")
        if part in place
    ]


@pytest.mark.parametrize("size", SIZES, ids=("phone", "desk"))
def test_a_property_that_is_looked_up_is_shown_on_the_map_and_can_be_moved(
    new_client: NewWindow, size: ViewportSize
) -> None:
    firm = new_client(viewport=size)
    firm.log_in(*FIRM_ADMIN)
    page = firm.page
    notice.begin(firm)
    expect(canvas(page)).to_have_count(0)
    notice.look_up(page, "Eksempelveien 14")
    found = page.input_value(POSITION)
    firm.press("Endre")
    firm.press("Vis kart")
    until(lambda: has_mark(page), what="the property on the map")
    look(page, f"property-{size['width']}")
    canvas(page).click(position={"x": 200, "y": 60})
    expect(page.locator("[data-placed]").first).to_have_text("Punktet er satt.")
    moved = page.input_value(POSITION)
    assert moved != found
    point = [float(part) for part in moved.split(", ")]
    until(lambda: stored_point(firm) == point, what="the moved point saved")
    page.reload()
    notice.open_numbers(page)
    firm.press("Vis kart")
    until(lambda: has_mark(page), what="the saved point on the map")
    assert page.input_value(POSITION) == moved
    page.fill('[name="properties.0.bnr"]', "500")
    page.press('[name="properties.0.bnr"]', "Tab")
    expect(page.locator(POSITION)).to_have_value(""), "another number is another place"
    until(lambda: stored_point(firm) == [], what="no point kept")


def test_geolocation_finds_the_property(new_client: NewWindow) -> None:
    firm = new_client(geolocation=PLACE, permissions=["geolocation"])
    firm.log_in(*FIRM_ADMIN)
    notice.begin(firm)
    firm.press("Bruk min posisjon")
    expect(firm.page.locator("[data-editor] > summary")).to_contain_text("Eksempelveien 14")
    expect(firm.page.locator("[data-note]")).to_contain_text("Nærmeste adresse")
    firm.press("Endre")
    expect(firm.page.get_by_role("option", name="Eksempelveien 12")).to_be_visible()
    expect(firm.page.locator('[name="properties.0.bnr"]')).to_have_value("123")
    notice.go_on(firm, "work")


def test_position_can_be_typed_without_scripts(new_client: NewWindow) -> None:
    firm = new_client(java_script_enabled=False)
    firm.log_in(*FIRM_ADMIN)
    page = firm.page
    notice.begin(firm)
    notice.fill_property(page)
    page.fill(POSITION, "ved brua")
    firm.press("Lagre og gå videre")
    expect(page.locator("details.coordinates .wrong")).to_contain_text("60.39130, 5.32210")
    assert page.input_value(POSITION) == "ved brua"
    page.fill(POSITION, "60,39292 5,3221")
    notice.go_on(firm, "work")
    assert stored_point(firm) == [60.39292, 5.3221]


@pytest.mark.parametrize("size", SIZES, ids=("phone", "desk"))
def test_emergency_is_placed_by_keyboard_on_a_lazily_loaded_map(
    new_client: NewWindow, size: ViewportSize
) -> None:
    caller = new_client(viewport=size)
    page = caller.page
    fetched: list[str] = []
    page.on("request", lambda request: fetched.append(request.url))
    caller.open("/akutt")
    assert not [url for url in fetched if LIBRARY.search(url)]
    caller.press("Bruk min posisjon")
    expect(page.locator("[data-placed]")).to_contain_text("ga ingen posisjon")
    caller.press("Vis kart")
    expect(canvas(page)).to_be_focused()
    page.keyboard.press("Enter")
    until(lambda: has_mark(page), what="the point on the map")
    look(page, f"emergency-{size['width']}")
    assert page.input_value('[name="place.position"]') == "60.39250, 5.32450", "the area's middle"
    page.fill("[name=description]", "Vann spruter opp av asfalten")
    page.check("[name=severity][value='4']", force=True)
    page.fill('[name="reporter.name"]', "Kari Forbi")
    page.fill('[name="reporter.phone"]', "90000077")
    caller.press("Send og varsle vakten")
    expect(page.locator("h1")).to_have_text("Meldingen er mottatt")


def test_map_without_tiles_still_accepts_a_position(new_client: NewWindow) -> None:
    caller = new_client()
    caller.page.route("**/kart/**", lambda route: route.abort())
    caller.open("/akutt")
    caller.press("Vis kart")
    canvas(caller.page).locator("canvas").first.wait_for()
    canvas(caller.page).click(position={"x": 100, "y": 100})
    until(lambda: has_mark(caller.page), what="the point on the grid")
    look(caller.page, "grid")
    assert caller.page.input_value('[name="place.position"]')


def test_pages_without_a_map_load_no_map_code(new_client: NewWindow) -> None:
    """Assets for offline use are prefetched later and do not block any page."""
    anonymous = new_client()
    for path in ("/", "/katalog", "/logg-inn"):
        anonymous.open(path)
        own = anonymous.page.locator("link[rel=stylesheet], script[src]")
        requested = own.evaluate_all("all => all.map((each) => each.href || each.src)")
        assert requested
        assert not [url for url in requested if re.search("openlayers|map|place|addresses", url)]
