"""Changing a freeze window's end updates every page that shows it."""

from __future__ import annotations

from datetime import datetime, timedelta

from playwright.sync_api import Locator, Page, expect

from deploy.local.description import Description
from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.i18n import show_datetime
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import look
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support import seeded
from tests.support.waiting import until

ZONE = ("sone@vann.example", "+4790000014")


def test_freeze_is_shown_consistently_on_every_page(
    new_client: NewWindow, testbed: Description
) -> None:
    firm = new_client(viewport={"width": 390, "height": 844})
    firm.log_in(*FIRM_ADMIN)
    case_id = received(testbed, "RORM")
    reason = f"Flytting {seeded.word()}"
    administrator = new_client("operator", java_script_enabled=False)
    administrator.log_in(*STAFF["administrator"])
    anonymous = new_client()
    slug = published(new_client)
    start = clock.now().astimezone(OSLO).replace(hour=0, minute=0, second=0, microsecond=0)
    first, second = start + timedelta(days=20), start + timedelta(days=27)
    try:
        plan(administrator, reason, start + timedelta(days=10), first)
        for page in places(anonymous, slug):
            expect(page.locator("body")).to_contain_text(show_datetime(first, "nb"))
        anonymous.open("/")
        expect(anonymous.page.locator("#varsler .countdown").first).to_contain_text("Stenger om")

        open_to_change(administrator, reason)
        look_at(new_client, administrator.page.url)
        administrator.page.fill("[name=ends_at]", f"{second:%Y-%m-%dT%H:%M}")
        administrator.press("Lagre endringen")
        for page in places(anonymous, slug):
            expect(page.locator("body")).to_contain_text(show_datetime(second, "nb"))
            expect(page.locator("body")).not_to_contain_text(show_datetime(first, "nb"))

        exempt(new_client, reason, firm, case_id)
    finally:
        open_to_change(administrator, reason)
        administrator.press("Avlys")
    expect(item(administrator, reason)).to_contain_text("Avlyst")
    until(lambda: gone(anonymous, reason), what="the banner to go from public pages")


def gone(outsider: Window, reason: str) -> bool:
    """Reload the front page, which gets no live updates, and check that the freeze is gone."""
    outsider.open("/")
    return reason not in outsider.page.locator("#varsler").inner_text()


def places(outsider: Window, slug: str) -> list[Page]:
    """Open the front page, the catalogue and the news article as an anonymous user."""
    pages = []
    for path in ("/", "/katalog", f"/nyheter/{slug}"):
        page = outsider.page.context.new_page()
        page.goto(outsider.url + path)
        pages.append(page)
    post = pages[-1].locator("article")
    expect(post).to_contain_text("Her står datoene:")
    return [*pages[:-1], pages[-1]]


def published(new_client: NewWindow) -> str:
    """Publish a news article that embeds the current freezes."""
    editor = new_client("operator", java_script_enabled=False)
    editor.log_in(*STAFF["editor"], at="/nyheter/ny")
    words = {"title": "Nedetid", "lead": "Planlagt.", "body": "Her står datoene:\n\n{{freeze}}"}
    for part, text in words.items():
        editor.page.fill(f'[name="{part}.nb"]', text)
    editor.press("Lagre")
    slug = editor.page.url.rpartition("/")[2]
    editor.press("Publiser …")
    editor.press("Publiser")
    return slug


def plan(administrator: Window, reason: str, starts: datetime, ends: datetime) -> None:
    administrator.open("/nedetid")
    page = administrator.page
    form = page.locator('form[action="/nedetid"]')
    form.locator("[name=starts_at]").fill(f"{starts:%Y-%m-%dT%H:%M}")
    form.locator("[name=ends_at]").fill(f"{ends:%Y-%m-%dT%H:%M}")
    form.locator('[name=blocks][value="supplements"]').check()
    form.locator('[name="reason.nb"]').fill(reason)
    form.locator("[type=submit]").click()
    expect(item(administrator, reason)).to_be_visible()


def item(window: Window, reason: str) -> Locator:
    return window.page.locator("li.item", has_text=reason)


def look_at(new_client: NewWindow, address: str) -> None:
    """Check the form as an administrator, with JavaScript and at phone width."""
    window = new_client("operator", viewport={"width": 390, "height": 844})
    window.log_in(*STAFF["administrator"])
    window.page.goto(address)
    look(window.page, "freeze")


def open_to_change(window: Window, reason: str) -> None:
    window.open("/nedetid")
    item(window, reason).get_by_role("link", name="Endre eller avlys").click()


def exempt(new_client: NewWindow, reason: str, firm: Window, case_id: str) -> None:
    """As zone staff, exempt the case from the freeze window; check that the firm sees it."""
    zone = new_client("operator")
    firm.open(f"/saker/{case_id}")
    number = firm.page.locator(".case-head .number").inner_text()
    zone.log_in(*ZONE, at="/nedetid")
    box = zone.page.locator("li.item", has_text=reason)
    box.locator("summary", has_text="Gi unntak").click()
    box.locator("[name=number]").fill(number)
    box.locator("[name=exemption_reason]").fill("Grøften står åpen")
    box.get_by_role("button", name="Gi unntak").click()
    expect(box).to_contain_text("Grøften står åpen")
    firm.open(f"/saker/{case_id}")
    expect(firm.page.locator("main")).to_contain_text("Dere har unntak fra nedetiden")
