"""Open cases follow their firm when it is merged, renamed or suspended."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.operations.drafts import SubmitCase, WithdrawCase
from services.cases.contract.operations.reading import GetCase, GetTimeline
from services.cases.contract.types.deficiencies import Answer
from services.identity.contract.events.firms import (
    FirmChanged,
    FirmMerged,
    FirmSuspended,
    SuspensionLifted,
)
from services.identity.contract.types.firms import FirmEmails
from tests.storage.cases.driver import Driver, reasons
from tests.storage.cases.people import FIRM, STRANGER

WHO: dict[str, Any] = {
    "firm_id": FIRM.firm_id,
    "orgnr": FIRM.firm_orgnr,
    "name": FIRM.firm_name,
    "emails": FirmEmails(post="post@muffe.example"),
    "language": "nb",
}
SLUK = STRANGER


@pytest.fixture
def merged() -> FirmMerged:
    """The event that merges Muffe into Sluk."""
    return FirmMerged(
        **WHO, revision=5, into=SLUK.firm_id, into_orgnr="312124718", into_name="Sluk AS"
    )


def test_merger_moves_open_cases_and_their_history_to_the_other_firm(
    driver: Driver, merged: FirmMerged
) -> None:
    case = driver.assigned()
    ended = driver.submitted()
    driver.request(WithdrawCase(case_id=ended.case_id), FIRM)
    assert driver.refused(GetCase(case_id=case.case_id), SLUK).code == "CaseNotFound"

    driver.consume(merged)
    now = driver.look(case, SLUK)
    assert (now.firm.name, now.firm.orgnr, now.status) == ("Sluk AS", "312124718", "in_progress")
    assert driver.refused(GetCase(case_id=case.case_id), FIRM).code == "CaseNotFound"
    timeline = driver.request(GetTimeline(case_id=case.case_id), SLUK).items
    actions = [entry.action for entry in timeline]
    assert {"create", "submit", "assign", "firm_merged"} <= set(actions)
    assert driver.look(ended, SLUK).firm.name == FIRM.firm_name, "it ended under its own name"

    published = driver.published("firm_replaced")
    assert {entry["case_id"] for entry in published} == {case.case_id, ended.case_id}
    assert {entry["firm"]["firm_id"] for entry in published} == {SLUK.firm_id}
    assert {entry["before"]["firm_id"] for entry in published} == {FIRM.firm_id}

    driver.consume(merged)
    assert len(driver.published("firm_replaced")) == 2, "told once"


def test_old_token_of_the_merged_firm_cannot_submit(driver: Driver, merged: FirmMerged) -> None:
    driver.consume(merged)
    draft = driver.draft()
    assert driver.refused(SubmitCase(case_id=draft.case_id), FIRM).code == "FirmNotApproved"


def test_open_cases_get_the_firms_new_name(driver: Driver) -> None:
    case = driver.submitted()
    renamed = FirmChanged(
        **{**WHO, "name": "Muffe Nord AS"}, revision=4, status="approved", professions=["rorlegger"]
    )
    driver.consume(renamed)
    assert driver.look(case).firm.name == "Muffe Nord AS"
    assert driver.published("firm_replaced") == []
    older = FirmChanged(**WHO, revision=3, status="approved", professions=["rorlegger"])
    driver.consume(older)
    assert driver.look(case).firm.name == "Muffe Nord AS"


def test_suspended_firm_can_answer_a_letter_but_add_nothing_else(driver: Driver) -> None:
    case = driver.asked()
    driver.consume(FirmSuspended(**WHO, revision=6, reason="Ubetalte gebyr"))
    look = driver.look(case)
    assert reasons(look)["supplement"] is None
    [item] = look.deficiencies[0].items
    words = Answer(item_id=item.item_id, text="Kommer")
    answered = driver.request(SupplementCase(case_id=case.case_id, answers=[words]), FIRM)
    assert answered.status == "supplemented"
    more = SupplementCase(case_id=case.case_id, text="Og dette")
    assert driver.refused(more, FIRM).code == "FirmNotApproved"
    driver.consume(SuspensionLifted(**WHO, revision=7))
    assert reasons(driver.look(case))["supplement"] is None
