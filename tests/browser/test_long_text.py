"""Pasted text is never truncated: a counter and the server both report that it is too long."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from services.chassis.text import clean_line, clean_text
from tests.browser import notice
from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.browser.test_nothing_lost import describe_leak
from tests.journeys.conftest import FIRM_ADMIN

DESCRIPTION = "[name=description]"
PASTED = (
    " to\r\ntre\vfire \n\n",
    "Pa\u030al\u200b\u202a\xad  \t\xa0Rør\ufeff\u3164",
    "👷🏽\u200d♀\ufe0f علی\u200cرضا a\u200db \uf0b7",
)


def paste(page: Page, field: str, text: str) -> None:
    """Paste the text. Unlike setting the value, pasting obeys `maxlength`."""
    page.fill(field, "")
    page.focus(field)
    page.keyboard.insert_text(text)


@pytest.mark.parametrize("width", [0, 1])
def test_long_answer_is_counted_and_not_truncated(new_client: NewWindow, width: int) -> None:
    firm = new_client(viewport=SIZES[width])
    firm.log_in(*FIRM_ADMIN)
    page = firm.page
    firm.open(f"/saker/{notice.begin(firm)}/skjema/work")
    notice.fill_work(page)
    text = "Grøft langs vei" * 301
    paste(page, DESCRIPTION, text)
    expect(page.locator(DESCRIPTION)).to_have_value(text)
    over = len(text) - int(page.locator(DESCRIPTION).get_attribute("data-limit") or 0)
    expect(page.locator("#f-description-count")).to_have_text(
        f"{over:,} tegn for mye".replace(",", " ")
    )
    expect(page.locator("#counter-status")).to_contain_text("tegn for mye")
    assert "f-description-count" in str(page.get_attribute(DESCRIPTION, "aria-describedby"))

    firm.press("Lagre og gå videre")
    expect(page.locator("#f-description-wrong")).to_contain_text("Høyst")
    expect(page.locator(DESCRIPTION)).to_have_value(text)
    look(page, f"too-long-{width}")


def test_the_counter_counts_as_the_server_does(new_client: NewWindow) -> None:
    visitor = new_client()
    visitor.open("/akutt")
    page = visitor.page
    for field, limit, clean in (
        ("description", 2000, clean_text),
        ("place-address", 200, clean_line),
    ):
        for text in PASTED:
            paste(page, f"#f-{field}", "x" * limit + text)
            over = len(clean(page.input_value(f"#f-{field}"))) - limit
            expect(page.locator(f"#f-{field}-count")).to_have_text(f"{over} tegn for mye")


@pytest.mark.parametrize("scripts", [True, False])
def test_a_form_with_too_long_a_text_keeps_it(new_client: NewWindow, scripts: bool) -> None:
    visitor = new_client(java_script_enabled=scripts, viewport=SIZES[0])
    visitor.open("/akutt")
    page, text = visitor.page, "Vann i veien." * 160
    describe_leak(page, "")
    paste(page, DESCRIPTION, text)
    visitor.press("Send og varsle vakten")
    if scripts:
        expect(page.locator(DESCRIPTION)).to_be_focused()
        expect(page.locator("#f-description-count")).to_be_in_viewport()
        look(page, "too-long-emergency")
    else:
        expect(page.locator("#f-description-wrong")).to_contain_text("Skriv høyst")
    expect(page.locator(DESCRIPTION)).to_have_value(text)
