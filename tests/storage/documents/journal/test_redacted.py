"""Firms see a redacted edition in place of a shielded document."""

from __future__ import annotations

import pytest

from services.chassis.messages import RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import DocumentNotFound, NotShielded
from services.documents.contract.types import DocumentView, Entry
from tests.storage.documents.entries import entered, lift, redacted, seen, sent, shield
from tests.storage.documents.stories import (
    KARI,
    SIRI,
    announce,
    consume,
    created,
    journal,
    published_types,
    received,
    submitted,
)
from tests.support.inputs import oversized


@pytest.fixture(autouse=True)
def opened_case(store: ObjectStore) -> None:
    """Create a received case, which has a journal."""
    consume(created(), submitted(), received())


def listed(document_id: str) -> DocumentView:
    """Return the document as staff see it."""
    (found,) = [each for each in journal(SIRI) if each.document_id == document_id]
    return found


def test_newest_edition_replaces_the_shielded_document(store: ObjectStore) -> None:
    plan = sent(store)
    shield(plan)
    assert seen() == []
    first = redacted(store, plan)
    (edition,) = journal()
    assert (edition.document_id, edition.title) == (first, "Plan uten navn")
    original = listed(plan)
    assert (edition.journal_number, edition.dated_on, edition.direction) == (
        original.journal_number,
        original.dated_on,
        original.direction,
    )
    better = redacted(store, plan, "Plan uten navn og nummer")
    assert seen() == [better], "what the first one forgot is seen by nobody"
    assert "document_published.v1" not in published_types(), "it is no new document"

    later = sent(store, "snitt.pdf")
    assert listed(later).journal_number == (original.journal_number or 0) + 1
    lift(plan)
    assert seen() == [plan, later]


def test_only_staff_can_add_an_edition_and_only_to_a_shielded_document(store: ObjectStore) -> None:
    plan, note = sent(store), entered(store, "X").document_id
    with pytest.raises(NotShielded):
        redacted(store, plan)
    shield(plan)
    shield(note)
    assert redacted(store, note) not in seen()
    with pytest.raises(DocumentNotFound):
        redacted(store, "none")
    consume(*(each.model_copy(update={"case_id": "case-2"}) for each in (created(), submitted())))
    astray = Entry(journal_type="X", title="I en annen sak", redacts=plan)
    with pytest.raises(DocumentNotFound):
        announce(oversized(2048), actor=SIRI, case_id="case-2", entry=astray)
    entry = Entry(journal_type="I", title="Min egen", redacts=plan)
    with pytest.raises(RoleMissing):
        announce(oversized(2048), actor=KARI, entry=entry)
    zone = SIRI.model_copy(update={"roles": frozenset({"zone_operator"})})
    note_of_theirs = Entry(journal_type="X", title="Fra sonen")
    announce(oversized(2048), actor=zone, entry=note_of_theirs)
    with pytest.raises(RoleMissing):
        announce(
            oversized(2048), actor=zone, entry=note_of_theirs.model_copy(update={"redacts": plan})
        )


def test_edition_replaces_only_the_previous_one_of_the_same_document(store: ObjectStore) -> None:
    plan, section = sent(store), sent(store, "snitt.pdf")
    for each in (plan, section):
        shield(each)
    other = redacted(store, section)
    first, second, third = (redacted(store, plan) for _ in range(3))
    assert set(seen()) == {other, third}
    assert [listed(each).replaced_by for each in (plan, first, second)] == [None, second, third]
