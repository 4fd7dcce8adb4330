"""The six weeks after which a firm's application may count as granted."""

from __future__ import annotations

from datetime import date

import pytest

from services.cases.contract.operations.deficiencies import RequestInformation, SupplementCase
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.endings import ExtendCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import Answer
from services.chassis.norway import end_of_day
from tests.storage.cases.driver import Driver
from tests.storage.cases.ordering import MONDAY
from tests.storage.cases.people import CASEWORKER, FIRM


@pytest.fixture
def case(driver: Driver) -> CaseView:
    """An application for a discharge permit whose six weeks end on 19 October."""
    driver.at(MONDAY)
    return driver.assigned("UTSL")


def extend(driver: Driver, case: CaseView, *, special: bool) -> CaseView:
    extension = ExtendCase(
        case_id=case.case_id,
        until=date(2026, 12, 1),
        reason="Konflikt",
        special_circumstances=special,
    )
    return driver.request(extension, CASEWORKER)


def test_only_running_discharge_applications_are_checked_and_once_a_day(
    driver: Driver, case: CaseView
) -> None:
    driver.submitted()
    driver.request(WithdrawCase(case_id=driver.submitted("UTSL").case_id), FIRM)
    for days in (29, 1):
        driver.later(days=days)
        assert [driver.run_task("warn_of_deemed_grants") for _ in range(2)] == [1, 0]
        assert [each["case_id"] for each in driver.published("deemed_grant_warned")] == [
            case.case_id
        ]


def test_an_extension_does_not_apply_to_six_weeks_that_start_later(
    driver: Driver, case: CaseView
) -> None:
    assert extend(driver, case, special=True).deemed_at == end_of_day(date(2026, 12, 1))
    letter = RequestInformation(case_id=case.case_id, missing=[{"text": "Kart"}], severity="major")
    asked = driver.request(letter, CASEWORKER)
    assert asked.deemed_at is None
    driver.later(days=3)
    answer = Answer(item_id=asked.deficiencies[0].items[0].item_id, text="Her")
    driver.request(SupplementCase(case_id=case.case_id, answers=[answer]), FIRM)
    assert driver.look(case, CASEWORKER).deemed_at == end_of_day(date(2026, 10, 22))


def test_an_extension_replaces_the_interim_answer(driver: Driver, case: CaseView) -> None:
    extend(driver, case, special=False)
    driver.later(days=31)
    assert driver.run_task("give_interim_answers") == 0
