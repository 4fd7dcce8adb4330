"""Submit a notice in Firefox and WebKit. Runs only with `make browsers`."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from deploy.local.description import Description
from tests.browser import notice
from tests.browser.conftest import PASSWORD
from tests.browsers.firefox import firefox
from tests.browsers.https import over_https
from tests.browsers.tab import Tab
from tests.browsers.webkit import webkit
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.phones import Phones
from tests.support.inputs import INPUTS

pytestmark = [
    pytest.mark.system,
    pytest.mark.timeout(600),
    pytest.mark.skipif("BROWSERS" not in os.environ, reason="asked for with `make browsers`"),
]


@dataclass
class Window:
    """An adapter that lets the Chromium tests' form helpers drive a `Tab`."""

    page: Any
    url: str

    def open(self, path: str) -> None:
        self.page.goto(self.url + path)

    def press(self, words: str) -> None:
        self.page.press(words)


def log_in(page: Tab, phones: Phones) -> None:
    email, mobile = FIRM_ADMIN
    with phones.code_to(mobile) as code:
        page.fill("[name=email]", email)
        page.fill("[name=password]", PASSWORD)
        page.check("main form:has([name=password]) [type=submit]")
        page.wait_for_url("*/logg-inn/kode")
        page.fill("[name=code]", code())
    page.check("main form:has([name=code]) [type=submit]")
    page.wait_for_url("*/saker*")


@pytest.fixture(scope="module")
def address(bed: Description, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Yield the portal's HTTPS URL."""
    with over_https(bed, tmp_path_factory.mktemp("https")) as moved:
        yield moved


@pytest.mark.parametrize("browser", [firefox, webkit], ids=["firefox", "safari"])
def test_notice_can_be_submitted(
    bed: Description,
    address: str,
    tmp_path: Path,
    browser: Callable[[Path], AbstractContextManager[Tab]],
) -> None:
    plan, sketch = tmp_path / "plan.pdf", tmp_path / "skisse.png"
    plan.write_bytes(INPUTS["situasjonsplan.pdf"]())
    sketch.write_bytes(INPUTS["målsatt skisse.png"]())
    profile = tmp_path / "profile"
    profile.mkdir()
    with browser(profile) as page:
        firm: Any = Window(page, address)
        firm.open("/logg-inn?til=/saker")
        log_in(page, Phones(bed.sandbox_url))
        notice.begin(firm)
        notice.fill_property(firm.page)
        notice.go_on(firm, "work")
        notice.fill_work(firm.page)
        notice.go_on(firm, "parties")
        notice.fill_parties(firm.page)
        notice.go_on(firm, "attachments")
        for kind, file in (("LEDNINGSKART", plan), ("MALSATT_SKISSE", sketch)):
            page.attach(f'[data-kind="{kind}"] input[type=file]', file)
            page.text(f'[data-kind="{kind}"] [data-kept] .file')
        firm.press("Til oppsummering")
        page.wait_for_url("*/oppsummering")
        firm.press("Send inn")
        assert "VA-" in page.text(".receipt .big")
