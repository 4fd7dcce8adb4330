"""The firm's overview and the staff queue: filters, saved views and export."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser import notice
from tests.browser.conftest import NewWindow
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support import seeded


@pytest.mark.parametrize("scripts", [True, False])
def test_firm_filters_its_list_saves_the_view_and_exports_it(
    new_client: NewWindow, scripts: bool
) -> None:
    firm = new_client(java_script_enabled=scripts)
    firm.log_in(*FIRM_ADMIN)
    page = firm.page
    notice.begin(firm)
    firm.open("/saker")
    expect(page.locator("#i-dag .other-lists")).to_contain_text("Utkast")
    page.get_by_role("link", name="Alle saker").click()
    page.click(".filtering > summary")
    page.select_option("[name=status]", "draft")
    page.select_option("[name=type]", "RORM")
    firm.press("Vis")
    assert "status=draft" in page.url
    assert page.locator(".list.cases > li").count() >= 1
    name = f"Utkast {seeded.word(6)}"
    page.click(".filtering > summary")
    page.fill("[name=name]", name)
    firm.press("Lagre utvalget")
    firm.open("/saker?vis=alle")
    page.click(f'.chips a:has-text("{name}")')
    assert "status=draft" in page.url
    page.click(".filtering > summary")
    with page.expect_download() as download:
        page.click("[download]")
    assert download.value.suggested_filename == "saker.csv"
    page.click(f'.chips li:has-text("{name}") button')
    expect(page.locator(f'.chips a:has-text("{name}")')).to_have_count(0)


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
