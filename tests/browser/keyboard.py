"""Operating a page without a pointer."""

from __future__ import annotations

import pytest
from playwright.sync_api import Locator

MAX_TABS = 250


def press_by_keyboard(control: Locator, key: str) -> None:
    """Move to a control with the Tab key, and press `key` on it."""
    element = control.element_handle()
    for _ in range(MAX_TABS):
        if element.evaluate("control => control === document.activeElement"):
            control.page.keyboard.press(key)
            return
        control.page.keyboard.press("Tab")
    pytest.fail(f"Tab never reaches {control}")
