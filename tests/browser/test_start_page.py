"""A new user of a firm with forty cases finds the work on a phone's first screen."""

from __future__ import annotations

import re

from playwright.sync_api import Locator, expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.maps import look
from tests.journeys.accounts import approved_rival
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF, NewFirm
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor

JOB = {
    "owner_name": "Kari Kundesen",
    "own_reference": "Ordre 4471",
    "responsible_name": "Mons Muffe",
}


def with_forty_cases(testbed: Description, firm: NewFirm) -> None:
    """Give the firm 38 drafts and two submitted cases, one with a question from the caseworker."""
    with Visitor(testbed) as own, Visitor(testbed, "operator") as caseworker:
        own.log_in(firm.email, firm.mobile)
        requested = sent_in(own, "RORM", **JOB)["case_id"]
        sent_in(own, "RORM", responsible_name="Ada Anboring")
        for _draft in range(38):
            own.post("/cases", {"type": "SAN"})
        caseworker.log_in(*STAFF["caseworker"])
        caseworker.post(
            f"/cases/{requested}/messages", {"kind": "question", "text": "Hvilken dag?"}
        )


def on_first_screen(element: Locator) -> None:
    assert element.page.evaluate("scrollY") == 0
    expect(element).to_be_in_viewport(ratio=1)


def test_start_list_and_search_show_their_first_result_without_scrolling(
    new_client: NewWindow, testbed: Description, phones: Phones
) -> None:
    firm = approved_rival(testbed, phones)
    with_forty_cases(testbed, firm)
    phone = new_client(viewport={"width": 390, "height": 844})
    phone.log_in(firm.email, firm.mobile)
    page, first = phone.page, phone.page.locator("main a.cover").first
    expect(page.locator("h1")).to_have_text("I dag")
    expect(page.locator(".usual-types .ds-button")).to_have_count(3)
    on_first_screen(page.locator(".usual-types a[data-offline]"))
    expect(first).to_contain_text("Kari Kundesen, Ordre 4471")
    on_first_screen(first)

    page.get_by_role("link", name="Venter på dere (1)").click()
    expect(page.locator("#saksliste li")).to_have_text([re.compile("Svar på spørsmålet")])
    on_first_screen(first)

    phone.open("/saker?vis=alle")
    expect(page.locator("#saksliste li")).to_have_count(25)
    expect(page.locator(".column-heads")).to_contain_text("40 saker")
    expect(page.get_by_role("link", name="Utkast 38")).to_be_visible()
    on_first_screen(first)
    page.click(".filtering > summary")
    page.get_by_label("Kontaktperson").select_option(index=1)
    page.get_by_label("Fagansvarlig").select_option("Mons Muffe")
    phone.press("Vis")
    expect(page.locator("#saksliste li")).to_have_text([re.compile("Fagansvarlig: Mons Muffe")])
    on_first_screen(first)

    page.get_by_label("Søk i sakene").fill("kundesen")
    page.keyboard.press("Enter")
    expect(page.locator("#saksliste")).to_contain_text("Navn på tiltakshaver: Kari Kundesen")
    on_first_screen(first)


def test_the_stored_job_list_is_searched_without_a_network(
    new_client: NewWindow, testbed: Description
) -> None:
    with Visitor(testbed) as own:
        own.log_in(*FIRM_ADMIN)
        sent_in(own, "RORM", **JOB)
    phone = new_client(viewport={"width": 390, "height": 844})
    page = phone.page
    phone.log_in(*FIRM_ADMIN, at="/uten-nett")
    look(page, "offline-jobs")
    page.context.set_offline(True)
    page.get_by_role("searchbox").fill("4471 KUNDESEN")
    expect(page.locator(".jobs > li:visible")).to_have_text([re.compile("Kari Kundesen")])
    page.get_by_role("searchbox").fill("4472 kundesen")
    expect(page.locator("#ingen-jobb")).to_be_visible()
