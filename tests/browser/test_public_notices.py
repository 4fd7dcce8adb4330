"""A boil-water notice is written on a phone, approved by a colleague and shown publicly."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import STAFF
from tests.support import seeded


def test_a_boil_water_notice_from_its_template_to_its_lifting(new_client: NewWindow) -> None:
    street = f"Prøvegata {seeded.word(6)}"
    duty = new_client("operator", viewport=SIZES[0])
    duty.log_in(*STAFF["duty"], at="/driftsmeldinger/ny")
    look(duty.page, "notice-form")
    duty.page.get_by_label("Kokevarsel").check()
    duty.page.get_by_label("Hvor?").fill(street)
    duty.press("Se hvordan den blir")
    expect(duty.page.locator("article")).to_have_count(3)
    expect(duty.page.locator("main")).to_contain_text("En kollega må frigi meldingen")
    expect(duty.page.get_by_role("button", name="Publiser nå")).to_have_count(0)
    look(duty.page, "notice-preview")

    outsider = new_client(viewport=SIZES[1])
    outsider.open("/")
    bar = outsider.page.locator(".banner", has_text=street)
    expect(bar).to_have_count(0)

    zone = new_client("operator", viewport=SIZES[1])
    zone.log_in(*STAFF["zone"], at="/driftsmeldinger")
    zone.page.get_by_role("link", name=f"Kok vannet: {street}").click()
    zone.press("Publiser nå")
    outsider.open("/")
    expect(bar).to_contain_text("Drikkevannet kan være forurenset")
    look(outsider.page, "front-with-notice")
    bar.get_by_role("link").click()
    expect(outsider.page.locator("main li").first).to_contain_text("La vannet fosskoke")
    look(outsider.page, "notice")

    zone.press("Opphev kokevarselet")
    zone.press("Se hvordan den blir")
    duty.page.goto(zone.page.url)
    duty.press("Publiser nå")
    outsider.page.reload()
    expect(outsider.page.get_by_role("heading", level=1)).to_contain_text("Vannet er trygt igjen")
    expect(outsider.page.locator("main .item")).to_contain_text(f"Kok vannet: {street}")
    look(outsider.page, "notice-over")
