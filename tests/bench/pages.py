"""Audit each type of contractor page with Lighthouse, as a mid-range phone on slow 4G."""

from __future__ import annotations

import json
import statistics
import subprocess
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from playwright.sync_api import sync_playwright

from deploy.local.description import Description
from deploy.local.frontend import INSTALL
from tests.bench.report import Result
from tests.browser.conftest import ARGUMENTS, CHROMIUM, Window
from tests.journeys.cases import approved, complete_draft
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.visitor import Visitor
from tests.support.ports import free_port

TOOL = Path(__file__).with_name("lighthouse")
CATEGORIES = ("performance", "accessibility")
LOWEST_SCORE, RUNS = 95, 3
PUBLIC_PAGES = {
    "front page": "/",
    "login": "/logg-inn",
    "case type": "/katalog/VMAL",
    "emergency form": "/akutt",
    "manual": "/hjelp/pa-telefonen",
}


def own_pages(testbed: Description) -> dict[str, str]:
    """Create a draft and an approved case, and return the paths of the firm's pages by name."""
    case = approved(testbed, "RORM")
    with Visitor(testbed) as firm:
        firm.log_in(*FIRM_ADMIN)
        draft = complete_draft(firm, "RORM")
    return {
        "start page": "/saker",
        "search": "/saker?vis=alle&q=vei",
        "new case": "/saker/ny",
        "one-page form": "/saker/ny/VMAL/rask",
        "wizard step": f"/saker/{draft}/skjema/property",
        "summary": f"/saker/{draft}/oppsummering",
        "case": f"/saker/{case}",
        "documentation": f"/saker/{case}/dokumentasjon",
        "order form": f"/saker/{case}/bestill?type=shut_off",
        "offline jobs": "/uten-nett",
    }


def audit(url: str, port: int) -> Any:
    """Run Lighthouse in the browser on `port`. It clears the caches and retains the cookies."""
    command = [
        *(TOOL / "node_modules/.bin/lighthouse", url, f"--port={port}", "--quiet"),
        *("--output=json", f"--only-categories={','.join(CATEGORIES)}"),
        *("--no-enable-error-reporting", "--disable-full-page-screenshot"),
    ]
    report = json.loads(subprocess.run(command, check=True, capture_output=True).stdout)
    assert report["finalDisplayedUrl"] == url, report["finalDisplayedUrl"]
    return report


def measure_page(name: str, url: str, port: int) -> Result:
    reports = [audit(url, port) for _ in range(RUNS)]
    series = {each: [100 * r["categories"][each]["score"] for r in reports] for each in CATEGORIES}
    speed, access = (statistics.median(series[each]) for each in CATEGORIES)
    weight = max(r["audits"]["total-byte-weight"]["numericValue"] for r in reports) / 1000
    return Result(
        f"Lighthouse, {name}",
        f">= {LOWEST_SCORE}",
        f"performance {speed:.0f}, accessibility {access:.0f}, {weight:.0f} kB",
        min(speed, access) >= LOWEST_SCORE,
        series,
        unit="points",
    )


def results(testbed: Description) -> Iterator[Result]:
    port, pages = free_port(), own_pages(testbed)
    with sync_playwright() as playwright, TemporaryDirectory() as profile:
        browser = playwright.chromium.launch_persistent_context(
            profile, executable_path=CHROMIUM, args=[*ARGUMENTS, f"--remote-debugging-port={port}"]
        )
        for name, path in PUBLIC_PAGES.items():
            yield measure_page(name, testbed.base_url + path, port)
        window = Window(browser.new_page(), testbed.base_url, testbed)
        window.log_in(*FIRM_ADMIN)
        window.page.close()
        for name, path in pages.items():
            yield measure_page(name, testbed.base_url + path, port)
        browser.close()


def measure(testbed: Description) -> list[Result]:
    """Install Lighthouse if necessary, and report the median of three audits for each page."""
    if not (TOOL / "node_modules").exists():
        subprocess.run(INSTALL, cwd=TOOL, check=True)
    return list(results(testbed))
