"""The answers that the one-page form shows before its draft exists."""

from __future__ import annotations

from services.cases.contract.operations.drafts import CreateCase, GetPrefilledAnswers
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import FIRM


def test_the_prefilled_answers_are_those_of_a_new_draft(driver: Driver) -> None:
    driver.submitted(responsible_name="Kari Rørvik")
    prefilled = driver.request(GetPrefilledAnswers(type="VMAL"), FIRM).values
    assert prefilled["responsible_name"] == "Kari Rørvik"
    assert prefilled == driver.request(CreateCase(type="VMAL"), FIRM).values
