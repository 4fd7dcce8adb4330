"""An administrator announces the date and reason for two-factor login on the login page."""

from __future__ import annotations

from datetime import timedelta

from playwright.sync_api import Page, expect

from services.chassis import clock
from tests.browser.conftest import NewWindow
from tests.journeys.conftest import STAFF
from tests.support import seeded
from tests.support.waiting import until

FORM = "form[action='/oppsett/to-trinn']"
FIELDS = ("since", "why.nb", "why.nn", "why.en")


def fill(page: Page, **fields: str) -> None:
    """Fill in the form and submit it."""
    for name, text in fields.items():
        page.fill(f"{FORM} [name='{name}']", text)
    page.click(f"{FORM} [type=submit]")


def reads(page: Page, text: str, *, shown: bool = True) -> None:
    """Reload until the text is shown, or gone, since changes propagate asynchronously."""

    def looked() -> bool:
        page.reload()
        return (text in page.locator("main").inner_text()) is shown

    until(looked, what=f"{text!r} {'on' if shown else 'gone from'} {page.url}")


def test_policy_is_announced_and_grants_no_exemption(new_client: NewWindow) -> None:
    administrator = new_client(
        "operator", java_script_enabled=False, viewport={"width": 390, "height": 844}
    )
    administrator.log_in(*STAFF["administrator"], at="/oppsett")
    page = administrator.page
    page.click("a[href='/oppsett/to-trinn']")
    before = {name: page.input_value(f"{FORM} [name='{name}']") for name in FIELDS}
    ahead = (clock.today() + timedelta(days=400)).isoformat()
    words = f"Vannet er alles {seeded.word(6)}."
    outsider, visitor = new_client(), new_client("operator")
    outsider.open("/logg-inn")
    visitor.open("/logg-inn")
    visitor.page.locator("footer").get_by_text("English", exact=True).click()
    expect(visitor.page.locator("html")).to_have_attribute("lang", "en")

    fill(page, **{"since": ahead, "why.nb": "", "why.nn": "", "why.en": words})
    expect(page.locator(".summary")).to_contain_text("Skriv forklaringen på bokmål også.")
    expect(page.locator(f"{FORM} [name='why.en']")).to_have_value(words)
    reads(visitor.page, words, shown=False)
    try:
        fill(page, **{"why.nb": words, "why.nn": "", "why.en": f"In English: {words}"})
        expect(page.locator(f"{FORM} [name=since]")).to_have_value(ahead)
        reads(outsider.page, words)
        expect(outsider.page.locator(".note")).to_contain_text("logger alle inn i to trinn")
        reads(visitor.page, f"In English: {words}")
        outsider.open("/logg-inn/mobil")
        expect(outsider.page.locator("main")).to_contain_text(words)
        expect(outsider.page.locator("main")).to_contain_text("logger alle inn i to trinn")

        colleague = new_client("operator")
        colleague.log_in(*STAFF["caseworker"])  # SMS code still required
        colleague.open("/oppsett")
        expect(colleague.page.locator("main")).to_contain_text("Innføres fra")
        expect(colleague.page.locator("a[href='/oppsett/to-trinn']")).to_have_count(0)
    finally:
        fill(page, **before)
    outsider.open("/logg-inn")
    reads(outsider.page, words, shown=False)
