"""A survey that the page has uploaded is compared with the permit before completion."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.journeys.as_built import deliver_all, permitted
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.support.as_built import survey


@pytest.fixture
def permit(testbed: Description) -> Iterator[tuple[Visitor, str]]:
    """The logged-in firm, and the id of its approved case."""
    with (
        Visitor(testbed) as firm,
        Visitor(testbed, "operator") as caseworker,
        Visitor(testbed, "operator") as approver,
    ):
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        approver.log_in(*STAFF["approver"])
        yield firm, permitted(firm, caseworker, approver)


def test_completion_first_warns_of_a_deviating_survey_that_was_only_uploaded(
    permit: tuple[Visitor, str], new_client: NewWindow
) -> None:
    _, case_id = permit
    phone = new_client()
    page = phone.page
    phone.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}/dokumentasjon")
    file: Any = {"name": "feil.sos", "mimeType": "text/plain", "buffer": survey(dimension="Ø40")}
    page.locator("#del-survey input[type=file]").set_input_files(file)
    expect(page.locator("#del-survey .file[data-state=accepted]")).to_be_attached()
    phone.reveal("#f-survey-text")
    page.fill("#del-survey textarea", "Målt i åpen grøft.")
    phone.press("Meld ferdig")
    page.click("#ferdig [type=submit]")

    expect(page.locator("#ferdig .wrong")).to_contain_text("Filene er levert, men innmålingen")
    page.fill("[name=built]", "Vi la 40 mm.")
    page.click("#ferdig [type=submit]")
    expect(page.locator("#ferdig")).to_have_count(0)
    phone.open(f"/saker/{case_id}/dokumentasjon")
    expect(page.locator("#del-survey-status")).to_contain_text("Målt i åpen grøft.")
    expect(page.locator("#del-survey textarea")).to_have_value("")


def test_staff_see_a_surveys_deviations_without_scrolling(
    permit: tuple[Visitor, str], new_client: NewWindow
) -> None:
    firm, case_id = permit
    deliver_all(firm, case_id)
    firm.act(case_id, "deliver_final_documentation")
    desk = new_client("operator", viewport={"width": 1280, "height": 900})
    desk.log_in(*STAFF["caseworker"])
    desk.open_compared(case_id)
    expect(desk.page.get_by_role("link", name="Se 2 avvik")).to_be_in_viewport()
