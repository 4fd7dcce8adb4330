"""The lists of cases, with the pages' scripts."""

from __future__ import annotations

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF


def test_case_links_to_the_next_one_in_the_list(
    new_client: NewWindow, testbed: Description
) -> None:
    for _ in range(2):
        received(testbed, "RORM")
    staff = new_client("operator")
    staff.log_in(*STAFF["caseworker"], at="/?vis=alle")
    cases = staff.page.locator("#ko a.cover")
    first, second = (cases.nth(place).get_attribute("href") for place in (0, 1))
    cases.first.click()
    staff.page.wait_for_url(f"**{first}")
    staff.page.get_by_role("link", name="Neste sak").click()
    staff.page.wait_for_url(f"**{second}")


def test_a_firm_filters_its_list_saves_the_view_and_exports_it(new_client):
    firm = new_client()
    firm.log_in(*FIRM_ADMIN, at="/saker?vis=alle")
    page = firm.page
    page.click(".filtering > summary")
    page.select_option("[name=status]", "draft")
    firm.press("Vis")
    assert "status=draft" in page.url
    page.click(".filtering > summary")
    page.fill("[name=name]", "Mine utkast")
    firm.press("Lagre utvalget")
    firm.open("/saker?vis=alle")
    page.click('.chips a:has-text("Mine utkast")')
    assert "status=draft" in page.url
    page.click(".filtering > summary")
    with page.expect_download() as download:
        page.click("[download]")
    assert download.value.suggested_filename == "saker.csv"
    page.click('.chips li:has-text("Mine utkast") button')
    expect(page.locator('.chips a:has-text("Mine utkast")')).to_have_count(0)
