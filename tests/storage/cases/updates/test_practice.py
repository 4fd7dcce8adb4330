"""Erasing a practice tenant removes its cases and their history, and no other tenant's."""

from __future__ import annotations

import pytest
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from services.cases.contract.operations.deficiencies import RequestInformation
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.reading import GetTimeline, ListCases
from services.cases.contract.types.deficiencies import MissingItem
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.contract.events.practice import PracticeErased
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, FIRM, SYSTEM

PRACTICE = "ovingsvann-0123456789ab"
PLAYER = FIRM.model_copy(update={"utility": PRACTICE})
OF_A_CASE = ("case_history", "case_message", "submission", "letter_item", "clock_interval")


def rows(table: str) -> int:
    """Count the table's rows."""
    with begin(SYSTEM) as work:
        return int(work.session.execute(text(f"SELECT count(*) FROM {table}")).scalar_one())  # noqa: S608 - fixed table names


def test_only_the_practice_tenants_data_is_erased(driver: Driver) -> None:
    real = asked_and_written_to(driver, FIRM)
    kept = {table: rows(table) for table in OF_A_CASE}
    asked_and_written_to(driver, PLAYER)
    assert len(driver.request(ListCases(), PLAYER).items) == 1, "neither sees the other"
    assert len(driver.request(ListCases(), CASEWORKER).items) == 1

    driver.consume(PracticeErased(utility_id=PRACTICE), Actor.system("cases", PRACTICE))
    assert {table: rows(table) for table in OF_A_CASE} == kept
    assert driver.request(ListCases(), PLAYER).items == []
    assert driver.request(GetTimeline(case_id=real), FIRM).items
    with pytest.raises(DBAPIError, match="only a practice case"), begin(SYSTEM) as work:
        work.session.execute(text("DELETE FROM case_history"))


def asked_and_written_to(driver: Driver, firm: Actor) -> str:
    """Create a case with a letter, an answer and a message, and return its id."""
    staff = CASEWORKER.model_copy(update={"utility": firm.utility})
    case = driver.submitted("RORM", firm)
    driver.request(SendMessage(case_id=case.case_id, text="Når kommer dere?"), firm)
    driver.request(AssignCase(case_id=case.case_id), staff)
    missing = [MissingItem(text="Hvilken dybde?")]
    driver.request(RequestInformation(case_id=case.case_id, missing=missing), staff)
    return case.case_id
