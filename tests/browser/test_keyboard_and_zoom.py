"""A plumber's two main jobs by keyboard alone, in a 1280 x 1024 window zoomed to 400 %."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser import notice
from tests.browser.conftest import NewWindow, Window
from tests.browser.keyboard import press_by_keyboard
from tests.journeys.conftest import FIRM_ADMIN
from tests.support import seeded

ZOOMED: Any = {"width": 320, "height": 256}
IS_USABLE = """() => {
  const focused = document.activeElement;
  const shown = focused.type === "file" ? focused.closest("label, .drop") : focused;
  const box = shown.getBoundingClientRect();
  const y = (Math.max(box.top, 0) + Math.min(box.bottom, innerHeight)) / 2;
  const onTop = document.elementFromPoint(box.left + box.width / 2, y);
  const isUncovered = shown.contains(onTop) || onTop?.closest("label")?.control === focused;
  return isUncovered && document.documentElement.scrollWidth <= innerWidth;
}"""
"""A script that tests that the focus is on screen and uncovered, with no sideways scrolling."""


@dataclass
class Keyboard:
    """The `fill` and `check` of a Playwright page, by key presses, for the helpers in `notice`."""

    page: Page

    def locator(self, selector: str) -> Locator:
        return self.page.locator(selector)

    def focus(self, control: Locator) -> None:
        press_by_keyboard(control, "Shift")
        self.page.wait_for_function(IS_USABLE)

    def fill(self, selector: str, value: str) -> None:
        self.focus(self.page.locator(selector))
        if re.fullmatch(r"\d{4}-\d\d-\d\d", value):  # the order of a date's parts varies by locale
            self.page.fill(selector, value)
        else:
            self.page.keyboard.press("Control+A")
            self.page.keyboard.type(value)

    def check(self, selector: str) -> None:
        wanted = self.page.locator(selector)
        if wanted.get_attribute("type") == "checkbox":
            self.focus(wanted)
            self.page.keyboard.press("Space")
        else:
            group = self.page.locator(f'[name="{wanted.get_attribute("name")}"]')
            chosen = group.and_(self.page.locator(":checked"))
            self.focus(chosen if chosen.count() else group.first)
            for key in ["Space", *["ArrowDown"] * group.count()]:
                if not wanted.is_checked():
                    self.page.keyboard.press(key)
        expect(wanted).to_be_checked()

    def press(self, control: Locator, url: str) -> None:
        self.focus(control)
        self.page.keyboard.press("Enter")
        self.page.wait_for_url(url)

    def press_button(self, name: str, url: str) -> None:
        self.press(self.page.locator("main").get_by_role("button", name=name).first, url)

    def attach(self, chooser: Locator, file: Path) -> None:
        with self.page.expect_file_chooser() as dialog:
            self.focus(chooser)  # Playwright begins to intercept choosers only after a round trip
            self.page.keyboard.press("Space")
        dialog.value.set_files(file)

    def choose_property(self) -> None:
        self.fill('[name="properties.0.address"]', "eksempelvn 14")
        chosen = self.page.locator("[data-editor] > summary")
        option = self.page.get_by_role("option").first
        expect(option.or_(chosen.filter(has_text="Eksempelveien 14")).first).to_be_attached()
        if option.is_visible():
            self.page.keyboard.press("ArrowDown")
            self.page.keyboard.press("Enter")
        expect(chosen).to_contain_text("Eksempelveien 14")


@pytest.fixture
def firm(new_client: NewWindow) -> Iterator[Window]:
    """Yield a zoomed window. Any use of a pointer fails the test."""
    window, clicks = new_client(viewport=ZOOMED), []
    window.log_in(*FIRM_ADMIN)
    window.page.expose_function("clicked", lambda: clicks.append(None))
    window.page.add_init_script("addEventListener('pointerdown', () => window.clicked(), true)")
    yield window
    assert clicks == []


def test_plumbing_notice(firm: Window, inputs: dict[str, Path]) -> None:
    page = firm.page
    keys: Any = Keyboard(page)
    firm.open("/katalog/RORM")
    keys.press_button("Start utfylling", "**/skjema/property")
    keys.choose_property()
    keys.press_button("videre", "**/skjema/work")
    notice.fill_work(keys)
    keys.press_button("videre", "**/skjema/parties")
    notice.fill_parties(keys)
    keys.press_button("videre", "**/skjema/attachments")
    for kind in ("LEDNINGSKART", "MALSATT_SKISSE"):
        box = page.locator(f'[data-kind="{kind}"]')
        keys.attach(box.locator("input[type=file]"), inputs["situasjonsplan.pdf"])
        expect(box.locator("[data-kept] .file")).to_have_count(1)
    keys.press_button("Til oppsummering", "**/oppsummering")
    keys.press_button("Send inn", "**/kvittering")
    expect(page.locator(".receipt .big")).to_contain_text("VA-")


def test_meter_swap(firm: Window, inputs: dict[str, Path]) -> None:
    """The barcode reader loads late, and its result must not take the focus from the button."""
    page, keys, held = firm.page, Keyboard(firm.page), []
    page.route(re.compile("barcode-search"), lambda route: held.append(route))  # noqa: PLW0108 - Playwright cannot wrap a built-in
    firm.open("/saker")
    keys.press(page.locator('main a[href$="/rask"]').first, "**/rask")
    page.wait_for_selector("form[data-quick][data-ready]")
    keys.choose_property()
    keys.attach(page.locator("[data-scans=old_meter_number] input"), inputs["målsatt skisse.png"])
    keys.fill("[name=old_meter_number]", seeded.digits(8))
    keys.fill("[name=old_meter_reading]", "842")
    keys.fill("[name=new_meter_number]", seeded.digits(8))
    keys.fill("[name=owner_name]", "Tora Tastatur")
    send = page.get_by_role("button", name="Send inn")
    scanning = page.locator("[data-scans=old_meter_number] [data-scanned]")
    keys.focus(send)
    expect(scanning).not_to_be_empty()
    for route in held:
        route.continue_()
    expect(scanning).to_be_empty()
    expect(send).to_be_focused()
    keys.press(send, "**/kvittering")
    expect(page.locator(".receipt .big")).to_contain_text("VA-")
