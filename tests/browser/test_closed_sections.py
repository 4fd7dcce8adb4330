"""A closed section's content is rendered when it is opened, with or without JavaScript."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF

SECTIONS = {
    "contractor": (FIRM_ADMIN, "Det som er sendt inn", "#svarene", "Eiendom"),
    "operator": (STAFF["caseworker"], "Fordeling, foretak og innsyn", "#administrer", "Foretak"),
}


@pytest.mark.parametrize("scripts", [True, False])
@pytest.mark.parametrize("portal", SECTIONS)
def test_a_closed_section_loads_when_it_is_opened(new_client, testbed, portal, scripts):
    account, title, content, text = SECTIONS[portal]
    window = new_client(portal, java_script_enabled=scripts)
    window.log_in(*account, at=f"/saker/{received(testbed, 'RORM')}")
    page = window.page
    expect(page.locator(content)).to_have_count(0)

    page.locator("summary", has_text=title).click()
    if not scripts:
        page.get_by_role("link", name="Vis innholdet").click()

    expect(page.locator(content)).to_be_visible()
    expect(page.locator(content)).to_contain_text(text)
