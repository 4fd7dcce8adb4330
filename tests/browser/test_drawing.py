"""Lines and areas are drawn on a map; the adjacent coordinate field is what is submitted."""

from __future__ import annotations

from playwright.sync_api import Locator, Page, expect

from tests.browser import notice
from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support import seeded
from tests.support.waiting import until

SQUARE = ((90, 90), (190, 90), (190, 190), (90, 190))


def draw(page: Page, canvas: Locator, corners=(*SQUARE, SQUARE[0])) -> None:
    """Draw a square, by default closing it at its first corner."""
    canvas.scroll_into_view_if_needed()
    until(lambda: canvas.locator("canvas").count() > 0, what="the map")
    for x, y in corners:
        canvas.click(position={"x": x, "y": y})
        page.wait_for_timeout(300)  # avoid registering a double click


def test_an_administrator_draws_a_zone_moves_a_corner_and_deletes_one(
    new_client: NewWindow,
) -> None:
    administrator = new_client("operator", viewport=SIZES[1])
    administrator.log_in(*STAFF["administrator"], at="/soner")
    page, form = administrator.page, administrator.page.locator("form.card")
    corners = form.locator("[name=polygons]")
    canvas = form.locator("[data-map]")

    def written() -> list[str]:
        return corners.input_value().split("\n")

    draw(page, canvas)
    until(lambda: len(written()) == len(SQUARE), what="the corners in the field")
    drawn = written()
    look(page, "zones")
    canvas.scroll_into_view_if_needed()
    box = canvas.bounding_box()
    assert box
    page.mouse.move(box["x"] + 190, box["y"] + 190)
    page.mouse.down()
    page.mouse.move(box["x"] + 230, box["y"] + 230, steps=5)
    page.mouse.up()
    until(lambda: written() != drawn, what="the moved corner in the field")
    assert len({*written()} & {*drawn}) == len(SQUARE) - 1, "the others stay where they were"
    form.locator("[data-tool=cut]").click()
    canvas.click(position={"x": 230, "y": 230})
    until(lambda: len(written()) == len(SQUARE) - 1, what="the corner gone")
    code = f"z{seeded.word()}"
    form.locator("[name=code]").fill(code)
    form.locator("[name=name]").fill(f"Tegnet {code}")
    form.locator("[type=submit]").click()
    expect(page.locator("li.item", has_text=code)).to_contain_text("1 område på kart")


def test_a_press_outside_the_map_finishes_the_shape(new_client: NewWindow) -> None:
    administrator = new_client("operator", viewport=SIZES[1])
    administrator.log_in(*STAFF["administrator"], at="/soner")
    form = administrator.page.locator("form.card")
    draw(administrator.page, form.locator("[data-map]"), SQUARE)
    form.locator("[name=code]").click()

    assert len(form.locator("[name=polygons]").input_value().splitlines()) == len(SQUARE)


def test_a_pipe_map_is_ordered_for_a_drawn_area(new_client: NewWindow) -> None:
    firm = new_client(viewport=SIZES[0])
    page = firm.page
    firm.log_in(*FIRM_ADMIN, at="/katalog?q=ledningskart")
    expect(page.locator("main")).to_contain_text("Bestill kart eller data")
    firm.open("/katalog/VAKART")
    firm.press("Start utfylling")
    page.wait_for_url("**/skjema/property")
    notice.look_up(page, "Eksempelveien 14")
    notice.go_on(firm, "work")
    draw(page, page.locator("[data-outline=f-map_area] [data-map]"))
    until(lambda: page.input_value("#f-map_area").count("\n") == 3, what="the corners")
    look(page, "order")
    notice.choose(page, "purpose", "digging")
    page.fill("[name=need]", "Vi skal grave ny stikkledning i uke 12.")
    notice.choose(page, "format", "pdf")
    notice.choose(page, "keeps_to_itself", "agreed")
    firm.press("Til oppsummering")
    page.wait_for_url("**/oppsummering")
    expect(page.locator("main")).to_contain_text("Tegnet i kartet med 4 punkter")
    firm.press("Send inn")
    page.wait_for_url("**/kvittering")


def test_coordinates_can_be_typed_without_scripts(new_client: NewWindow) -> None:
    firm = new_client(java_script_enabled=False)
    page = firm.page
    firm.log_in(*FIRM_ADMIN, at="/katalog/VAKART")
    firm.press("Start utfylling")
    notice.fill_property(page)
    notice.go_on(firm, "work")
    page.locator(".coordinates summary").click()
    page.fill("#f-map_area", "60.39, 5.32\n60.39, 5.33")
    firm.press("Til oppsummering")
    expect(page.locator("#f-map_area-wrong")).to_contain_text("et område minst tre")
    page.fill("#f-map_area", "60.39, 5.32\n60.39, 5.33\n60.40, 5.33")
    firm.press("Til oppsummering")
    expect(page.locator("#f-map_area-wrong")).to_have_count(0)
    assert page.input_value("#f-map_area") == "60.39, 5.32\n60.39, 5.33\n60.4, 5.33"
