"""Corrected decision letters replace the original, and the appeal body gets no internal files."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.cases.contract.events.appeals import AppealPrepared
from services.cases.contract.events.decisions import DecisionCorrected
from services.chassis.objects import ObjectStore
from services.documents.contract.operations import OpenCaseFiles
from services.documents.inspector.write_letters import write_next_letter
from tests.storage.documents.entries import entered, redacted, sent, shield
from tests.storage.documents.letters.test_letters import text_of, utility
from tests.storage.documents.stories import (
    CASE,
    NOON,
    SIRI,
    about,
    consume,
    created,
    decision_recorded,
    information_requested,
    journal,
    run_operation,
    submitted,
)


@pytest.fixture(autouse=True)
def decided(store: ObjectStore) -> None:
    """Create a case with its decision letter."""
    consume(utility(), created(), submitted(), decision_recorded())
    write_next_letter()


def corrected(*, appeal_anew: bool) -> DecisionCorrected:
    decision = decision_recorded().model_dump() | {"revision": 10}
    return DecisionCorrected(
        **decision,
        reason="Gårdsnummeret",
        corrected_by={"person_id": "arne", "name": "Arne Godkjenner"},
        corrected_at=NOON + timedelta(days=2),
        appeal_anew=appeal_anew,
    )


@pytest.mark.parametrize(
    ("appeal_anew", "limit"),
    [
        (False, "Klagefristen er den samme som i det første brevet:"),
        (True, "Klagefristen er 3 uker fra den dagen dere mottar dette brevet"),
    ],
)
def test_a_corrected_decision_says_so_and_replaces_the_first(
    store: ObjectStore, appeal_anew: bool, limit: str
) -> None:
    consume(corrected(appeal_anew=appeal_anew))
    write_next_letter()

    first, second = journal()
    assert (first.replaced_by, second.replaced_by) == (second.document_id, None)
    assert second.title == f"{first.title} (rettet)"
    text = text_of(store, second.document_id)
    assert "erstatter vedtaksbrevet av 13. mars 2023. Rettet: Gårdsnummeret" in text
    assert limit in text


def test_the_appeal_body_gets_its_letter_first_and_nothing_internal(store: ObjectStore) -> None:
    entered(store, "X", "Internt notat")
    plan = sent(store)
    shield(plan)
    redacted(store, plan)
    prepared = AppealPrepared(
        **about(11, "appealed"),
        letter="Vi sender klagen til dere.",
        view="Avstanden er målt på stedet.",
        language="nn",
        prepared_by={"person_id": "siri", "name": "Siri Saksbehandler"},
        prepared_at=NOON,
        again=False,
        body={"nb": "Klagenemnda", "nn": "Klagenemnda", "en": "The appeals board"},
        text="Avstanden er målt feil.",
        received_at=NOON,
        decided_at=NOON,
    )
    consume(prepared)
    write_next_letter()
    consume(
        prepared.model_copy(
            update={"revision": 12, "view": "Vi har målt to ganger.", "again": True}
        )
    )
    write_next_letter()

    files = run_operation(OpenCaseFiles(case_id=CASE, for_appeal=True), SIRI).items
    assert [each.document.letter for each in files] == ["appeal", "decision", None]
    text = text_of(store, files[0].document.document_id)
    for output in (
        "Klagenemnda",
        "Kopi Fjell Rør AS",
        "Vi sender klagen til dere.",
        "Vi har målt to ganger.",
        "Avstanden er målt feil.",
        "Oversending av klage til avgjerd",
    ):
        assert output in text, "in the language it was written in"
    assert len(run_operation(OpenCaseFiles(case_id=CASE), SIRI).items) == 6


def test_correction_replaces_no_other_kind_of_letter_or_other_cases_letter() -> None:
    another = (created(), submitted(), decision_recorded())
    consume(*(each.model_copy(update={"case_id": "case-2"}) for each in another))
    consume(information_requested())
    while write_next_letter():
        pass
    consume(corrected(appeal_anew=False))
    write_next_letter()
    first, between, second = journal()
    assert (first.replaced_by, between.replaced_by) == (second.document_id, None)
