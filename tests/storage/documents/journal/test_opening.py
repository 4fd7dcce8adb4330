"""The opening of a decision letter is recorded, and an unopened one causes one reminder."""

from __future__ import annotations

import pytest

from services.chassis.db.transaction import begin
from services.chassis.objects import ObjectStore
from services.documents.contract.operations import LiftShielding, OpenContent, ShieldDocument
from services.documents.inspector.write_letters import write_next_letter
from services.documents.journal.opening import remind_of_unopened_decisions
from tests.storage.documents.letters.test_letters import utility
from tests.storage.documents.letters.test_replaced_letters import corrected
from tests.storage.documents.stories import (
    SIRI,
    STRANGER,
    SYSTEM,
    consume,
    created,
    decision_recorded,
    journal,
    later,
    run_operation,
    sent_events,
    submitted,
)


@pytest.fixture
def letter(store: ObjectStore) -> str:
    """The id of a decision letter in a case on which STRANGER's firm is a party."""
    decision = decision_recorded().model_copy(update={"parties": {STRANGER.firm_id: "read"}})
    consume(utility(), created(), submitted(), decision)
    write_next_letter()
    return journal()[0].document_id


def reminded_after(days: float) -> int:
    with begin(SYSTEM) as work:
        work.now = later(days=days)
        return remind_of_unopened_decisions(work)


def test_only_the_applicants_first_opening_is_recorded(letter: str) -> None:
    for reader in (SIRI, STRANGER):
        run_operation(OpenContent(document_id=letter), reader)
    assert journal(SIRI)[0].opening.opened_at is None

    run_operation(OpenContent(document_id=letter))
    first = journal(SIRI)[0].opening.opened_at
    run_operation(OpenContent(document_id=letter))

    assert first is not None
    assert journal(SIRI)[0].opening.opened_at == first
    assert len(sent_events("decision_opened.v1")) == 1
    assert reminded_after(8) == 0


def test_an_unopened_letter_causes_one_reminder_after_a_week(letter: str) -> None:
    assert [reminded_after(days) for days in (6.9, 7.1, 30)] == [0, 1, 0]
    assert [event["document_id"] for event in sent_events("decision_unopened.v1")] == [letter]
    assert journal(SIRI)[0].opening.reminded_at is not None


def test_only_the_newest_version_of_a_decision_causes_a_reminder(letter: str) -> None:
    consume(corrected(appeal_anew=True))
    write_next_letter()
    assert reminded_after(8) == 1
    assert sent_events("decision_unopened.v1")[0]["document_id"] != letter


def test_no_reminder_is_sent_while_the_firm_cannot_open_the_letter(letter: str) -> None:
    reason = {"document_id": letter, "reason": "Naboens helse"}
    run_operation(ShieldDocument(**reason, basis="PERSONLIGE_FORHOLD", sure=True), SIRI)
    assert reminded_after(8) == 0
    run_operation(LiftShielding(**reason), SIRI)
    assert reminded_after(8) == 1
