"""Submit a notice and a meter swap in Firefox and WebKit. Runs only with `make browsers`."""

from __future__ import annotations

import os
from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from deploy.local.description import Description
from tests.browser import notice
from tests.browser.conftest import PASSWORD
from tests.browsers.firefox import firefox
from tests.browsers.https import Proxy
from tests.browsers.tab import Tab
from tests.browsers.webkit import webkit
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.phones import Phones
from tests.support import barcodes, seeded
from tests.support.inputs import INPUTS
from tests.support.waiting import until

pytestmark = [
    pytest.mark.own_portal,
    pytest.mark.timeout(600),
    pytest.mark.skipif("BROWSERS" not in os.environ, reason="asked for with `make browsers`"),
]
ADDRESS = '[name="properties.0.address"]'


@dataclass
class Window:
    """An adapter that lets the Chromium tests' form helpers drive a `Tab`."""

    page: Any
    url: str

    def open(self, path: str) -> None:
        self.page.goto(self.url + path)

    def press(self, text: str) -> None:
        self.page.press(text)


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


@pytest.mark.parametrize("browser", [firefox, webkit], ids=["firefox", "safari"])
def test_notice_and_meter_swap_can_be_submitted(
    testbed: Description,
    proxy: Proxy,
    tmp_path: Path,
    browser: Callable[[Path], AbstractContextManager[Tab]],
) -> None:
    plan, sketch = tmp_path / "plan.pdf", tmp_path / "skisse.png"
    plan.write_bytes(INPUTS["situasjonsplan.pdf"]())
    sketch.write_bytes(INPUTS["målsatt skisse.png"]())
    profile = tmp_path / "profile"
    profile.mkdir()
    with browser(profile) as page:
        firm: Any = Window(page, proxy.url)
        firm.open("/logg-inn?til=/saker")
        log_in(page, Phones(testbed.sandbox_url))
        notice.begin(firm)
        page.fill(ADDRESS, "Eksempelveien 14")
        notice.go_on(firm, "work")
        notice.fill_work(firm.page)
        notice.go_on(firm, "parties")
        page.text("[name=responsible_name]")
        page.run("document.querySelectorAll('.known-answers').forEach((x) => (x.open = true))")
        notice.type_parties(firm.page)
        notice.go_on(firm, "attachments")
        for kind, file in (("LEDNINGSKART", plan), ("MALSATT_SKISSE", sketch)):
            page.attach(f'[data-kind="{kind}"] input[type=file]', file)
            page.text(f'[data-kind="{kind}"] [data-kept] .file')
        firm.press("Til oppsummering")
        page.wait_for_url("*/oppsummering")
        firm.press("Send inn")
        assert "VA-" in page.text(".receipt .big")
        swap_meter(firm, tmp_path)
        assert "VA-" in page.text(".receipt .big")


def swap_meter(firm: Window, folder: Path, owner: str = "Frida Rev") -> None:
    """Send the one-page form. These browsers read barcodes with the bundled library."""
    page = firm.page
    firm.open("/saker/ny/VMAL/rask")
    page.text("form[data-quick][data-ready]")
    page.fill(ADDRESS, "Eksempelveien 14")
    for field in ("old_meter_number", "new_meter_number"):
        number, photo = seeded.digits(8), folder / f"{field}.jpg"
        photo.write_bytes(barcodes.meter_photo(barcodes.qr_code(number)))
        page.attach(f"[data-scans={field}] input", photo)
        has_number = f"return document.querySelector('[name={field}]').value === '{number}'"
        until(partial(page.run, has_number), within=60, what="the number in the barcode")
    page.fill("[name=old_meter_reading]", "842")
    page.fill("[name=owner_name]", owner)
    firm.press("Send inn")
