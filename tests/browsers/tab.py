"""A WebDriver tab with a Playwright-like interface, to reuse the Chromium tests' helpers."""

from __future__ import annotations

from abc import ABC, abstractmethod
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

from tests.support.waiting import until

ELEMENT = "element-6066-11e4-a52e-4f735466cecf"
"""The JSON key under which WebDriver returns an element reference."""
WITH_WORDS = """
const [words] = arguments;
const found = [...document.querySelectorAll("main :is(button, a.ds-button, summary)")]
  .find((each) => each.textContent.includes(words) && each.checkVisibility());
found?.scrollIntoView({ block: "center", behavior: "instant" });
return found ?? null;
"""
FOUND = """
const [selector, shown] = arguments;
const found = document.querySelector(selector);
if (shown && !found?.checkVisibility()) return null;
if (shown) found.scrollIntoView({ block: "center", behavior: "instant" });
return found;
"""
TEXTS = "return [...document.querySelectorAll(arguments[0])].map((each) => each.innerText)"
PICKED = """
const [selector, value] = arguments;
const field = document.querySelector(selector);
if (field.type !== "date") return false;
field.value = value;
for (const told of ["input", "change"]) field.dispatchEvent(new Event(told, { bubbles: true }));
return true;
"""
"""Sets a date field by script, because native date pickers handle keys differently."""


class Tab(ABC):
    """A browser tab whose `fill`, `check`, `url` and `wait_for_url` mirror Playwright's."""

    @abstractmethod
    def request(self, command: str, **parameters: Any) -> Any:
        """Send a WebDriver command and return its result; raise AssertionError on an error."""

    @property
    def url(self) -> str:
        """The tab's current URL."""
        return str(self.request("GetCurrentURL"))

    def goto(self, url: str) -> None:
        """Navigate to the URL and wait for the page to load."""
        self.request("Navigate", url=url)

    def wait_for_url(self, pattern: str) -> None:
        """Wait until the URL matches a glob pattern."""
        until(lambda: fnmatch(self.url, pattern), what=pattern)

    def fill(self, selector: str, value: str) -> None:
        """Replace a field's value."""
        field = self._find(selector, shown=True)
        if self.run(PICKED, selector, value):
            return
        self.request("ElementClear", id=field)
        self.request("ElementSendKeys", id=field, text=value)

    def check(self, selector: str) -> None:
        """Click the element."""
        self.request("ElementClick", id=self._find(selector, shown=True))

    def attach(self, selector: str, file: Path) -> None:
        """Select a file in a file input."""
        self.request("ElementSendKeys", id=self._find(selector), text=str(file))

    def press(self, text: str) -> None:
        """Click the button in `main` whose label contains `text`."""
        found = until(lambda: self.run(WITH_WORDS, text), what=f"the button {text!r}")
        self.request("ElementClick", id=found[ELEMENT])

    def text(self, selector: str) -> str:
        """Wait for an element and return its visible text."""
        return str(until(lambda: self.run(TEXTS, selector), what=selector)[0])

    def run(self, script: str, *arguments: Any) -> Any:
        """Run JavaScript in the page and return its result."""
        return self.request("ExecuteScript", script=script, args=list(arguments))

    def _find(self, selector: str, *, shown: bool = False) -> str:
        found = until(lambda: self.run(FOUND, selector, shown), what=selector)
        return str(found[ELEMENT])
