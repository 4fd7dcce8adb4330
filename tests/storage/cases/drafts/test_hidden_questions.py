"""Deficiency items about a question that the firm's other answers hide."""

from __future__ import annotations

from services.cases.contract.operations.deficiencies import (
    GetSubmissions,
    RequestInformation,
    SupplementCase,
)
from services.cases.contract.types.deficiencies import Answer, MissingItem
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, FIRM

METER = MissingItem(code="correct_field", text="Hvilken måler?", target="old_meter_number")


def test_the_answer_is_stored_on_the_item_and_listed_in_its_version(driver: Driver) -> None:
    case_id = driver.assigned().case_id
    requested = driver.request(RequestInformation(case_id=case_id, missing=[METER]), CASEWORKER)
    (item,) = requested.deficiencies[0].items
    answer = Answer(item_id=item.item_id, value=" GM-777 ")
    driver.request(SupplementCase(case_id=case_id, answers=[answer]), FIRM)
    case = driver.request(SupplementCase(case_id=case_id, text="Ring oss gjerne."), FIRM)

    _, answered, later = driver.request(GetSubmissions(case_id=case_id), CASEWORKER).items
    changes = [(each.field, each.before, each.after) for each in answered.changes]
    assert changes == [("old_meter_number", None, "GM-777")]
    assert later.changes == [], "a later version does not report the answer as removed"
    for reader in (FIRM, CASEWORKER):
        assert driver.look(case, reader).deficiencies[0].items[0].value == "GM-777"
    assert "old_meter_number" not in case.values, "the form holds shown questions only"
