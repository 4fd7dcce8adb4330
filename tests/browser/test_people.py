"""Accessibility: narrow screens, keyboard use and languages."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import PASSWORD, NewWindow
from tests.browser.fitting import beyond_the_edge
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.phones import Phones

PUBLIC = (
    "/",
    "/katalog",
    "/katalog?q=brakke",
    "/katalog/RORM",
    "/katalog/SAN",
    "/katalog/PASL-FETT",
    "/katalog/FORH",
    "/finn-firma?q=rør",
    "/registrer",
    "/logg-inn",
    "/nyheter",
    "/akutt",
    "/hjelp",
    "/hjelp/rorleggermelding",
    "/tilgjengelighet",
    "/personvern",
    "/finnes-ikke",
)


def ensure_whole(page: Page, language: str) -> None:
    """Assert no overflow, exactly one `h1`, the emergency number and the right language."""
    assert beyond_the_edge(page) == 0, page.url
    assert page.locator("h1").count() == 1, page.url
    expect(page.locator(":is(.emergency, .duty-line) [href='tel:+4712345678']")).to_be_visible()
    assert page.get_attribute("html", "lang") == language


@pytest.mark.parametrize("language", ["nn", "en"])  # test_axe.py has bokmål
def test_public_pages_fit_320_pixels(new_client: NewWindow, language: str) -> None:
    visitor = new_client(viewport={"width": 320, "height": 640})
    visitor.open("/")
    visitor.page.click(f".language-form button[value={language}]")
    for path in PUBLIC:
        visitor.open(path)
        ensure_whole(visitor.page, language)


def test_login_works_by_keyboard_alone(new_client: NewWindow, phones: Phones) -> None:
    email, mobile = FIRM_ADMIN
    firm = new_client()
    page = firm.page
    firm.open("/")
    page.keyboard.press("Tab")
    expect(page.locator(":focus")).to_have_text("Hopp til innholdet")
    tab_to(page, 'a[href="/logg-inn"]')
    page.keyboard.press("Enter")
    page.wait_for_url("**/logg-inn")
    tab_to(page, "[name=email]")
    page.keyboard.type(email)
    tab_to(page, "[name=password]")
    page.keyboard.type(PASSWORD)
    with phones.code_to(mobile) as code:
        page.keyboard.press("Enter")
        page.wait_for_url("**/logg-inn/kode")
        tab_to(page, "[name=code]")
        page.keyboard.type(code())
    page.keyboard.press("Enter")
    page.wait_for_url("**/saker")


def tab_to(page: Page, selector: str, limit: int = 60) -> None:
    """Press Tab until the element has focus, checking the focus indicator at each stop."""
    for _ in range(limit):
        if page.evaluate("s => document.activeElement.matches(s)", selector):
            return
        page.keyboard.press("Tab")
        focused = page.evaluate(
            "document.activeElement === document.body"
            " || getComputedStyle(document.activeElement).outlineStyle !== 'none'"
            " || document.activeElement.closest('.choice, li') !== null"
        )
        assert focused, page.evaluate("document.activeElement.outerHTML")
    raise AssertionError(f"{selector} is not reached by keyboard")
