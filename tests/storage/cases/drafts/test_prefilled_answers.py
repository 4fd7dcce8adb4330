"""The answers that the one-page form shows before its draft exists."""

from __future__ import annotations

from services.cases.contract.operations.drafts import CreateCase, GetPrefilledAnswers
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import FIRM


def test_the_prefilled_answers_are_those_of_a_new_draft(desk: Desk) -> None:
    desk.submitted(responsible_name="Kari Rørvik")
    prefilled = desk.ask(GetPrefilledAnswers(type="VMAL"), FIRM).values
    assert prefilled["responsible_name"] == "Kari Rørvik"
    assert prefilled == desk.ask(CreateCase(type="VMAL"), FIRM).values
