"""A shielded or internal document is never released whole by accident."""

from __future__ import annotations

from typing import Any

import pytest

from services.chassis.messages import InvalidRequest, Overtaken
from services.chassis.objects import ObjectStore
from services.documents.contract.access_requests import (
    AccessAnswerOutdated,
    AccessRequestNotReady,
)
from services.documents.contract.errors import DocumentNotFound
from services.documents.contract.operations.access_requests import (
    AddRequestedDocuments,
    UpdateAccessRequest,
)
from services.documents.contract.types import Entry
from services.documents.inspector.inspect_files import inspect_next_file
from tests.storage.documents.access_requests.steps import (
    CONFIRMED,
    REDACTED,
    RELEASED,
    WITHHELD,
    answer,
    codes,
    decide,
    download,
    get,
    obstacles,
    register,
)
from tests.storage.documents.entries import (
    ARCHIVIST,
    entered,
    lift,
    redacted,
    seen,
    sent,
)
from tests.storage.documents.journal.test_shielded_letters import receipt_naming_again
from tests.storage.documents.journal.test_shielding_scope import scope_of, shield
from tests.storage.documents.stories import (
    run_operation,
    uploaded,
)
from tests.support.inputs import oversized


def refusal_of(request_id: str, document_id: str, decision: dict[str, Any]) -> str | None:
    try:
        decide(request_id, {document_id: decision})
    except InvalidRequest as refusal:
        return codes(refusal)[0]
    return None


@pytest.mark.parametrize(
    ("journal_type", "scope", "is_party", "unconfirmed", "confirmed"),
    [
        ("U", None, False, None, None),
        ("X", None, False, "release_unconfirmed", None),
        ("I", "public", True, "release_unconfirmed", None),
        ("I", "public", False, "shielded_not_released", "shielded_not_released"),
        ("I", "party", True, "shielded_not_released", "shielded_not_released"),
    ],
)
def test_what_may_be_released_whole(  # noqa: PLR0917 - one per column
    store: ObjectStore,
    journal_type: Any,
    scope: str | None,
    is_party: bool,
    unconfirmed: str | None,
    confirmed: str | None,
) -> None:
    document_id = entered(store, journal_type).document_id
    if scope:
        shield(document_id, scope)
    request_id = register(document_id, is_party=is_party)
    assert refusal_of(request_id, document_id, RELEASED) == unconfirmed
    assert refusal_of(request_id, document_id, CONFIRMED) == confirmed
    assert obstacles(request_id) == ["undecided" if confirmed else None]


def test_exemption_needs_a_basis_and_shields_from_the_public_only(store: ObjectStore) -> None:
    document_id = sent(store)
    request_id = register(document_id)
    for decision in ({"disclosure": "withheld"}, {**REDACTED, "basis": "UKJENT"}):
        assert refusal_of(request_id, document_id, decision) == "basis_required"
    decide(request_id, {document_id: WITHHELD})
    assert (scope_of(document_id), document_id in seen()) == ("public", True)
    lift(document_id)
    assert obstacles(request_id) == ["changed"]


def test_document_shielded_after_the_decision_blocks_the_answer(store: ObjectStore) -> None:
    document_id = sent(store)
    request_id = register(document_id)
    reviewed = decide(request_id, {document_id: RELEASED})
    shield(document_id, "public")
    with pytest.raises(Overtaken):
        answer(request_id, seen=reviewed.version)
    with pytest.raises(AccessRequestNotReady):
        answer(request_id)
    assert obstacles(request_id) == ["changed"]


def test_document_shielded_after_the_answer_blocks_the_download(store: ObjectStore) -> None:
    document_id = sent(store)
    request_id = register(document_id)
    decide(request_id, {document_id: RELEASED})
    answer(request_id)
    assert len(download(store, request_id).namelist()) == 2
    assert not get(request_id).outdated
    shield(document_id, "public")
    with pytest.raises(AccessAnswerOutdated):
        download(store, request_id)
    assert get(request_id).outdated


def test_confirmation_lapses_with_the_shielding_and_the_party_status(store: ObjectStore) -> None:
    document_id = sent(store)
    shield(document_id, "public")
    request_id = register(document_id, is_party=True)
    decide(request_id, {document_id: CONFIRMED})
    shield(document_id, "public", basis="SIKRING")
    assert obstacles(request_id) == ["changed"]
    decide(request_id, {document_id: CONFIRMED})
    assert obstacles(request_id) == [None]
    run_operation(
        UpdateAccessRequest(request_id=request_id, subject="Alt", is_party=False), ARCHIVIST
    )
    assert obstacles(request_id) == ["changed"]


def test_letter_that_names_a_withheld_file_must_be_confirmed(store: ObjectStore) -> None:
    file_id = sent(store, "diagnose.pdf")
    letter_id = receipt_naming_again("diagnose.pdf")
    request_id = register(file_id, letter_id)
    decide(request_id, {file_id: WITHHELD, letter_id: CONFIRMED})
    assert obstacles(request_id) == [None, "changed"]
    lift(letter_id)
    assert refusal_of(request_id, letter_id, RELEASED) == "release_unconfirmed"
    assert refusal_of(request_id, letter_id, CONFIRMED) is None


def test_redacted_document_needs_a_current_inspected_copy(store: ObjectStore) -> None:
    document_id = entered(store, "N").document_id
    request_id = register(document_id)
    decide(request_id, {document_id: REDACTED})
    assert obstacles(request_id) == ["copy_missing"]
    entry = Entry(journal_type="U", title="Sladdet", redacts=document_id)
    copy = uploaded(store, oversized(2048), actor=ARCHIVIST, entry=entry)
    assert obstacles(request_id) == ["copy_pending"]
    inspect_next_file()
    assert (copy.journal_type, copy.document_id in seen()) == ("X", False)
    shield(copy.document_id, "public")
    assert obstacles(request_id) == ["copy_missing"]
    lift(copy.document_id)

    answer(request_id)
    redacted(store, document_id)
    with pytest.raises(AccessAnswerOutdated):
        download(store, request_id)


def test_a_colleagues_decision_is_not_overwritten_unseen(store):
    document_id = entered(store, "U").document_id
    request_id = register(document_id)
    seen = get(request_id).version
    decide(request_id, {document_id: WITHHELD})
    with pytest.raises(Overtaken):
        decide(request_id, {document_id: RELEASED}, seen=seen)
    with pytest.raises(Overtaken):
        run_operation(
            UpdateAccessRequest(request_id=request_id, subject="Alt", seen=seen), ARCHIVIST
        )


def test_only_requested_documents_are_decided(store):
    with pytest.raises(DocumentNotFound):
        decide(register(), {entered(store, "U").document_id: RELEASED})


def test_a_request_covers_at_most_150_documents(store):
    request_id = register(sent(store))
    for more, refusal in ((149, DocumentNotFound), (150, InvalidRequest)):
        ids = [f"unknown-{number}" for number in range(more)]
        with pytest.raises(refusal):
            run_operation(AddRequestedDocuments(request_id=request_id, document_ids=ids), ARCHIVIST)


def test_a_new_redacted_copy_must_be_seen_before_the_answer(store):
    document_id = sent(store)
    request_id = register(document_id)
    decide(request_id, {document_id: REDACTED})
    copy_id = redacted(store, document_id)
    reviewed = get(request_id)
    [item] = reviewed.documents
    assert (item.document.document_id, item.redacted_copy.document_id) == (document_id, copy_id)
    redacted(store, document_id)
    with pytest.raises(Overtaken):
        answer(request_id, seen=reviewed.version)


def test_a_changed_shielding_must_be_seen_before_the_answer(store):
    document_id = sent(store)
    request_id = register(document_id)
    reviewed = decide(request_id, {document_id: WITHHELD})
    shield(document_id, "public", basis="SIKRING")
    with pytest.raises(Overtaken):
        answer(request_id, seen=reviewed.version)


def test_a_plain_release_does_not_count_as_confirmed_when_the_case_gets_a_shielding(store):
    letter_id = receipt_naming_again("plan.pdf")
    request_id = register(letter_id)
    decide(request_id, {letter_id: RELEASED})
    shield(sent(store), "public")
    assert obstacles(request_id) == ["changed"]
