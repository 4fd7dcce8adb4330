"""The statistics, from the page to the spreadsheet and the printer."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.journeys.conftest import STAFF


def test_approver_reads_downloads_and_prints_the_report(new_client: NewWindow) -> None:
    window = new_client("operator")
    window.log_in(*STAFF["approver"])
    page = window.page
    window.open("/rapporter")
    expect(page.locator("h1")).to_have_text("Statistikk")
    page.get_by_role("link", name="Alt", exact=True).click()
    expect(page.get_by_role("img", name="Behandlingstid per måned")).to_be_visible()
    for title in ("Behandlingstid per måned", "Hendelser per måned"):
        expect(page.get_by_role("region", name=title).locator("tbody tr")).to_have_count(12)

    with page.expect_download() as download:
        page.get_by_role("link", name="Last ned regneark").click()
    assert "Saker per måned;Totalt;" in download.value.path().read_text("utf-8-sig")

    button = page.get_by_role("button", name="Skriv ut")
    expect(button).to_be_visible()
    page.emulate_media(media="print")
    expect(button).to_be_hidden()
    expect(page.locator("header.top")).to_be_hidden()
