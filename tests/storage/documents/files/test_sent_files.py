"""A file joins its case when it is sent. Until then its uploader can see and remove it."""

from __future__ import annotations

import pytest
from sqlalchemy import func, select

from services.cases.contract.events.deficiencies import SupplementSent
from services.cases.contract.events.drafts import FilesRemoved
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.chassis.objects import ObjectStore, content_key
from services.documents.contract.errors import DocumentNotFound, UploadNotFound
from services.documents.contract.operations import GetDocument, GetUpload, OpenContent
from services.documents.files.sweeps import erase_removed
from services.documents.inspector import quarantine
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.model import Document, Upload
from tests.storage.documents.stories import (
    CASE,
    KARI,
    SIRI,
    SYSTEM,
    about,
    announce,
    complete,
    consume,
    created,
    journal,
    received,
    run_operation,
    send,
    sent_events,
    sha256,
    submitted,
    uploaded,
)
from tests.support.inputs import oversized

COLLEAGUE = KARI.model_copy(update={"user_id": "ola", "name": "Ola"})
PHOTO = oversized(2048)


def chosen(store: ObjectStore, actor: Actor = KARI) -> str:
    """Upload and inspect a file without sending it, and return its id."""
    document_id = uploaded(store, PHOTO, actor=actor).document_id
    inspect_next_file()
    return document_id


def answered(*document_ids: str) -> SupplementSent:
    """Build a `SupplementSent` event with these files."""
    facts = about(8, "supplemented")
    return SupplementSent(**facts, letter=1, complete=True, document_ids=[*document_ids])


@pytest.mark.parametrize("actor", [SIRI, COLLEAGUE])
def test_unsent_file_is_visible_only_to_its_uploader(store: ObjectStore, actor: Actor) -> None:
    consume(created(), submitted(), received())
    document_id = chosen(store)

    assert [each.journal_number for each in journal(actor) if not each.letter] == []
    for look in (GetDocument(document_id=document_id), OpenContent(document_id=document_id)):
        with pytest.raises(DocumentNotFound):
            run_operation(look, actor)
    assert run_operation(OpenContent(document_id=document_id)).size == 2048


@pytest.mark.parametrize(
    ("form", "is_shared"),
    [("pressure_test", True), ("item-1", True), ("message", False), ("appeal", False)],
)
def test_a_file_for_what_the_firm_owes_is_shared_with_colleagues(store, form, is_shared) -> None:
    consume(created(), submitted(), received())
    document_id = uploaded(store, PHOTO, answers=form).document_id

    readers = [
        each for each in (COLLEAGUE, SIRI) if document_id in {x.document_id for x in journal(each)}
    ]
    assert readers == ([COLLEAGUE] if is_shared else [])


def test_drafts_files_are_visible_to_the_whole_firm(store: ObjectStore) -> None:
    consume(created())
    document_id = chosen(store)
    assert [each.document_id for each in journal(COLLEAGUE)] == [document_id]
    assert run_operation(OpenContent(document_id=document_id), COLLEAGUE).size == 2048


def test_file_not_in_the_submitted_form_is_not_a_case_document(store: ObjectStore) -> None:
    consume(created())
    kept, removed = chosen(store), chosen(store)
    consume(received().model_copy(update={"document_ids": [kept]}))

    numbers = {each.document_id: each.journal_number for each in journal(SIRI)}
    assert numbers.get(kept) == 2
    assert removed not in numbers


def test_file_gets_its_journal_number_once_when_it_is_sent(store: ObjectStore) -> None:
    consume(created(), submitted(), received())
    first, second = chosen(store), chosen(store)
    consume(answered(second), answered(second), answered(second, first))

    numbers = {each.document_id: each.journal_number for each in journal(SIRI)}
    assert (numbers[second], numbers[first]) == (2, 3)
    assert run_operation(GetDocument(document_id=second), COLLEAGUE).case_id == CASE
    entered = sent_events("documents_entered.v1")
    assert [each["document_ids"] for each in entered] == [[second], [second, first]]


def test_replaced_file_links_to_its_next_version(store: ObjectStore) -> None:
    consume(created(), submitted(), received())
    first, second = chosen(store), chosen(store)
    consume(answered(first))
    consume(answered(second).model_copy(update={"replaced": {first: second}}))

    versions = {each.document_id: each.replaced_by for each in journal(COLLEAGUE)}
    assert (versions[first], versions[second]) == (second, None)


def removed(*document_ids: str) -> FilesRemoved:
    """Build a `FilesRemoved` event for unsent files."""
    return FilesRemoved(**about(0, "submitted"), document_ids=[*document_ids])


def erased() -> int:
    """Run the erasure task once."""
    with begin(SYSTEM) as work:
        return erase_removed(work)


def rows() -> tuple[int, int]:
    """Count the uploaded documents and the uploads."""
    with begin(SYSTEM) as work:
        counted = [select(func.count(column)) for column in (Document.upload_id, Upload.id)]
        documents, uploads = (work.session.scalars(each).one() for each in counted)
        return documents, uploads


def test_removed_file_is_hidden_at_once_and_erased_by_the_next_task_run(
    store: ObjectStore,
) -> None:
    consume(created(), submitted(), received())
    document_id = chosen(store)
    consume(removed(document_id), removed(document_id))
    consume(answered(document_id))
    assert sent_events("documents_entered.v1") == [], "it cannot be sent any more"
    assert [each.document_id for each in journal() if not each.letter] == []
    with pytest.raises(DocumentNotFound):
        run_operation(OpenContent(document_id=document_id))
    assert (erased(), erased()) == (1, 0)
    assert store.head(content_key(sha256(PHOTO))) is None
    assert rows() == (0, 0)


def test_shared_content_is_kept_until_its_last_document_is_removed(store: ObjectStore) -> None:
    consume(created())
    first, second = chosen(store), chosen(store)
    uploaded(store, oversized(4096))
    inspect_next_file()
    consume(removed(first))
    erased()
    assert run_operation(OpenContent(document_id=second)).sha256 == sha256(PHOTO)
    assert store.head(content_key(sha256(PHOTO))) is not None
    uploaded(store, PHOTO, sha256=sha256(PHOTO))  # its checksum is not verified yet
    consume(removed(second))
    erased()
    assert store.head(content_key(sha256(PHOTO))) is None


def test_no_event_removes_a_sent_file(store: ObjectStore) -> None:
    consume(created(), submitted(), received())
    document_id = chosen(store)
    consume(answered(document_id), removed(document_id))
    assert erased() == 0
    assert document_id in [each.document_id for each in journal(SIRI)]


def test_a_file_removed_during_inspection_leaves_no_bytes(store: ObjectStore) -> None:
    consume(created())
    document_id = uploaded(store, PHOTO).document_id
    consume(removed(document_id))
    assert erased() == 0, "the inspector may be storing them"
    inspect_next_file()
    assert erased() == 1
    assert store.head(content_key(sha256(PHOTO))) is None


def test_content_erased_while_an_identical_file_is_accepted_is_stored_again(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    consume(created())
    document_id = uploaded(store, PHOTO).document_id
    accept = quarantine.accept

    def lose_them_first(claim: quarantine.Claim, digest: str) -> bool:
        store.delete(content_key(digest))
        return accept(claim, digest)

    with monkeypatch.context() as patched:
        patched.setattr(quarantine, "accept", lose_them_first)
        inspect_next_file()
    assert run_operation(GetDocument(document_id=document_id)).state == "quarantined"
    with begin(SYSTEM) as work:
        work.session.get_one(Document, document_id).leased_until = work.now
    inspect_next_file()
    assert run_operation(OpenContent(document_id=document_id)).sha256 == sha256(PHOTO)


def test_removing_a_file_also_removes_its_upload(store: ObjectStore) -> None:
    consume(created())
    upload = announce(PHOTO)
    send(store, upload, PHOTO)
    consume(removed(complete(upload).document_id))
    with pytest.raises(UploadNotFound):
        run_operation(GetUpload(upload_id=upload.upload_id))


def test_no_event_sends_removes_or_replaces_a_file_of_another_case(store: ObjectStore) -> None:
    consume(created(), submitted(), received())
    document_id = chosen(store)
    replacing = answered(document_id).model_copy(update={"replaced": {document_id: document_id}})
    for event in (created(), removed(document_id), replacing):
        consume(event.model_copy(update={"case_id": "case-2"}))
    assert run_operation(GetDocument(document_id=document_id)).replaced_by is None
    assert document_id not in [each.document_id for each in journal(SIRI)]
