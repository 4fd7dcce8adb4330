"""Caseworkers see which files await the virus scan and what the scanner found."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.test_internal_documents import put_in
from tests.journeys.conftest import STAFF
from tests.support.infected import INFECTED

pytestmark = pytest.mark.stops_processes


def test_staff_see_that_a_file_waits_and_what_was_found(
    testbed: Description,
    new_client: NewWindow,
    approved_case: str,
    inputs: dict[str, Path],
    tmp_path: Path,
) -> None:
    infected = tmp_path / "tegning.pdf"
    infected.write_bytes(INFECTED["a ZIP"])
    desk = new_client("operator", viewport={"width": 390, "height": 844})
    desk.log_in(*STAFF["caseworker"])
    testbed.control.stop("clamav")
    try:
        put_in(desk, approved_case, "U", "Kart over ledninger", inputs["situasjonsplan.pdf"])
        put_in(desk, approved_case, "X", "Tegning på e-post", infected)
        documents = desk.page.locator("#dokumenter")
        expect(documents.locator("li", has_text="Venter på kontroll")).to_have_count(2)
    finally:
        testbed.control.start("clamav")

    map_row = documents.locator("li", has_text="Kart over ledninger")
    expect(map_row.locator("a[data-see]")).to_be_visible()
    drawing = documents.locator("li", has_text="Tegning på e-post")
    expect(drawing).to_contain_text("Det er virus i filen.")
    drawing.locator("a", has_text="Om dokumentet").click()
    expect(desk.page.locator("main")).to_contain_text("Det er virus i filen.")
    expect(desk.page.locator("a[download]")).to_have_count(0)
