"""A shielding with the scope `public` changes nothing for the case's firms."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import text

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import InvalidRequest
from services.chassis.objects import ObjectStore
from services.documents.contract.operations import (
    GetDocument,
    OpenCaseFiles,
    OpenContent,
    ShieldDocument,
)
from services.documents.contract.operations.journal import CorrectEntry
from services.documents.contract.types import ShieldingView
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.journal.sweeps import apply_inherited_shieldings, lift_ended_shieldings
from tests.storage.documents.entries import (
    ARCHIVIST,
    BASIS,
    at_once,
    entered,
    entered_in_other_case,
    lift,
    redacted,
    seen,
    sent,
)
from tests.storage.documents.journal.test_shielded_letters import (
    receipt_naming,
    receipt_naming_again,
)
from tests.storage.documents.stories import (
    CASE,
    SIRI,
    SYSTEM,
    announce,
    complete,
    consume,
    created,
    journal,
    later,
    published_types,
    run_operation,
    send,
    send_in,
    submitted,
)
from tests.support.attentive import SURE
from tests.support.inputs import oversized

NAME = "legeerklæring.pdf"


@pytest.fixture
def file_id(store: ObjectStore) -> str:
    consume(created(), submitted())
    return sent(store, NAME)


def shield(document_id: str, scope: str, **more: Any) -> None:
    terms = {"basis": BASIS, "reason": "Helseopplysninger.", "scope": scope, **more}
    run_operation(ShieldDocument(document_id=document_id, **terms), SIRI)


def shielding_of(document_id: str) -> ShieldingView | None:
    return run_operation(GetDocument(document_id=document_id), SIRI).shielding


def scope_of(document_id: str) -> str | None:
    shielding = shielding_of(document_id)
    return shielding.scope if shielding else None


def expire() -> None:
    with begin(SYSTEM) as work:
        work.now = later(days=3)
        lift_ended_shieldings(work)


def tomorrow() -> Any:
    return clock.today() + timedelta(days=1)


def test_firm_sees_the_document_but_neither_its_shielding_nor_its_copy(store: ObjectStore) -> None:
    consume(created(), submitted())
    upload = announce(oversized(2048), NAME)
    send(store, upload, oversized(2048))
    file_id = complete(upload).document_id
    inspect_next_file()
    send_in(complete(upload))

    def firm_views() -> list[Any]:
        return [
            journal(),
            complete(upload),
            run_operation(GetDocument(document_id=file_id)),
            run_operation(OpenContent(document_id=file_id)),
            run_operation(OpenCaseFiles(case_id=CASE, without_shielded=True)),
        ]

    before, events = firm_views(), len(published_types())
    shield(file_id, "public", public_correspondent=True)
    copy_id = redacted(store, file_id)

    assert firm_views() == before
    shielding = shielding_of(file_id)
    assert shielding
    assert (shielding.scope, shielding.public_correspondent) == ("public", True)
    bundle = run_operation(OpenCaseFiles(case_id=CASE, without_shielded=True), SIRI)
    assert ([each.document.document_id for each in bundle.items], len(bundle.omitted)) == (
        [copy_id],
        1,
    )
    lift(file_id)
    assert set(published_types()[events:]) == {"journal_kept.v1", "text_withheld.v1"}


def test_changing_the_scope_publishes_only_changes_of_access(store: ObjectStore) -> None:
    consume(created(), submitted())
    document_id = entered(store, shield=at_once()).document_id
    copy_id = redacted(store, document_id)
    events = len(published_types())

    shield(document_id, "public")
    assert seen() == [document_id]
    assert published_types()[events:] == [
        "shielding_lifted.v1",
        "document_published.v1",
        "journal_kept.v1",
        "text_withheld.v1",
    ]

    with pytest.raises(InvalidRequest):
        shield(document_id, "party")
    shield(document_id, "party", confirmed=SURE)
    assert (seen(), published_types()[-2]) == ([copy_id], "document_shielded.v1")


def test_public_shielding_expires_without_an_event_for_firms(file_id: str) -> None:
    events = len(published_types())
    shield(file_id, "public", ends_on=tomorrow())
    expire()
    assert scope_of(file_id) is None
    assert published_types()[events:] == ["journal_kept.v1", "text_withheld.v1", "journal_kept.v1"]


def test_letters_follow_the_scope_of_the_file_that_they_name(file_id: str) -> None:
    receipt = receipt_naming(NAME)
    for scope in ("public", "party", "public"):
        shield(file_id, scope)
        assert (scope_of(receipt), receipt in seen()) == (scope, scope == "public")
    issued_later = receipt_naming_again(NAME)
    assert (scope_of(issued_later), issued_later in seen()) == ("public", True)
    lift(file_id)
    assert (scope_of(receipt), scope_of(issued_later)) == (None, None)


@pytest.mark.parametrize("scope", ["party", "public"])
@pytest.mark.parametrize("expires", [False, True])
def test_letter_retains_its_own_public_shielding(file_id: str, scope: str, expires: bool) -> None:
    receipt = receipt_naming(NAME)
    shield(receipt, "public", basis="FODSELSNUMMER")
    shield(file_id, scope, ends_on=tomorrow())
    assert (receipt in seen()) == (scope == "public")
    if expires:
        expire()
    else:
        lift(file_id)
    own = shielding_of(receipt)
    assert own
    assert (own.scope, own.basis, own.ends_on) == ("public", "FODSELSNUMMER", None)
    assert receipt in seen()


def test_letter_stays_shielded_while_any_file_requires_it(store: ObjectStore, file_id: str) -> None:
    other = sent(store, "annet.pdf")
    receipt = receipt_naming(NAME)
    shield(file_id, "party", ends_on=tomorrow())
    shield(other, "public")
    expire()
    assert (scope_of(file_id), scope_of(receipt)) == (None, "public")


def test_an_inherited_shielding_is_published_once(file_id):
    receipt_naming(NAME)
    shield(receipt_naming_again(NAME), "party", confirmed=SURE)
    with begin(SYSTEM) as work:
        work.session.execute(text("UPDATE shielding SET apply_at = DEFAULT, in_force = DEFAULT"))
    for minutes, published in ((0, 2), (200, 2)):
        with begin(SYSTEM) as work:
            work.now = later(minutes=minutes)
            apply_inherited_shieldings(work)
        assert published_types().count("text_withheld.v1") == published


def test_a_shielding_in_another_case_does_not_reach_a_letter(file_id, store):
    receipt_naming("annet.pdf")
    shield(file_id, "public")
    shield(entered_in_other_case(store), "public")
    assert scope_of(receipt_naming_again("plan.pdf")) is None


def test_only_the_chosen_letters_are_shielded_with_the_file(file_id):
    receipt, letter = receipt_naming(NAME), receipt_naming_again(NAME)
    shield(file_id, "party", letters=[letter])
    assert (scope_of(receipt), scope_of(letter)) == (None, "party")


def test_a_letter_is_shown_to_firms_once_the_file_that_it_names_is(file_id):
    receipt = receipt_naming(NAME)
    shield(file_id, "party")
    shield(receipt, "public")
    assert scope_of(receipt) == "party"
    shield(file_id, "public")
    events = len(published_types())
    shield(receipt, "public")
    assert scope_of(receipt) == "public"
    assert published_types()[events:] == ["journal_kept.v1", "text_withheld.v1"]


def test_a_letter_that_staff_hide_from_firms_stays_hidden_without_the_file(file_id):
    receipt = receipt_naming(NAME)
    shield(file_id, "party")
    shield(receipt, "party", confirmed=SURE)
    lift(file_id)
    assert scope_of(receipt) == "party"


def test_staff_can_release_a_letter_that_was_shielded_with_a_file(file_id):
    receipt = receipt_naming(NAME)
    shield(file_id, "party")
    lift(receipt)
    assert scope_of(receipt) is None


def test_a_corrected_title_is_not_published_when_the_letter_is_shielded(file_id):
    receipt = receipt_naming(NAME)
    run_operation(
        CorrectEntry(document_id=receipt, title="Om Olas helse", reason="Feilskrevet"), ARCHIVIST
    )
    shield(file_id, "public")
    assert shielding_of(receipt).public_title == ""


def test_an_ended_shielding_does_not_reach_a_new_letter_before_it_is_lifted(file_id, monkeypatch):
    receipt_naming("annet.pdf")
    shield(file_id, "party", ends_on=tomorrow())
    moment = later(days=3)
    monkeypatch.setattr(clock, "now", lambda: moment)
    assert scope_of(receipt_naming_again(NAME)) is None


def test_a_shielded_letter_does_not_hide_an_unrelated_one(file_id):
    shield(receipt_naming(NAME), "party", confirmed=SURE)
    assert scope_of(receipt_naming_again("plan.pdf")) is None
