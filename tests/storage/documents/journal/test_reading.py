"""Read access to a case's documents, and its audit logging."""

from __future__ import annotations

import pytest

from services.chassis.messages import Actor, RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import CaseUnknown, DocumentNotFound, NotAccepted
from services.documents.contract.operations import (
    GetDocument,
    ListDocuments,
    OpenCaseFiles,
    OpenContent,
    ShieldDocument,
)
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.store import access
from tests.storage.documents.entries import BASIS
from tests.storage.documents.stories import (
    CASE,
    ELSEWHERE,
    KARI,
    NOBODY,
    OTHER_UTILITY,
    READER,
    SIRI,
    STRANGER,
    SYSTEM,
    audit_log,
    consume,
    created,
    run_operation,
    send_in,
    sha256,
    submitted,
    uploaded,
)
from tests.support.inputs import exe_named_pdf, oversized

FOREIGN = [STRANGER, ELSEWHERE, OTHER_UTILITY, NOBODY, SYSTEM]


def document_id_of_an_accepted(store: ObjectStore) -> str:
    document = uploaded(store, oversized(2048))
    inspect_next_file()
    send_in(document)
    return document.document_id


@pytest.mark.parametrize("actor", [KARI, READER, SIRI])
def test_the_firm_and_the_utility_read(store: ObjectStore, actor: Actor) -> None:
    consume(created(), submitted())
    document_id = document_id_of_an_accepted(store)

    assert len(run_operation(ListDocuments(case_id=CASE), actor).items) == 1
    view = run_operation(GetDocument(document_id=document_id), actor)
    opened = run_operation(OpenContent(document_id=document_id), actor)
    assert view.state == "accepted"
    assert view.inspected_at is not None
    assert b"".join(store.get(opened.key)) == oversized(2048)
    assert (opened.size, opened.sha256) == (2048, sha256(oversized(2048)))
    assert (opened.media_type, opened.filename) == ("application/pdf", "plan.pdf")


def test_all_readable_files_can_be_opened_in_one_request(store: ObjectStore) -> None:
    consume(created(), submitted())
    first, second = (document_id_of_an_accepted(store) for _ in range(2))
    refused = uploaded(store, exe_named_pdf())
    inspect_next_file()
    send_in(refused)
    run_operation(ShieldDocument(document_id=second, basis=BASIS, reason="Helseopplysninger"), SIRI)

    opened = {who: run_operation(OpenCaseFiles(case_id=CASE), who).items for who in (KARI, SIRI)}
    ids = {who: [file.document.document_id for file in opened[who]] for who in opened}
    assert (ids[KARI], ids[SIRI]) == ([first], [first, second])
    assert b"".join(store.get(opened[KARI][0].key)) == oversized(2048)
    noted = [
        (entry.actor["user_id"], entry.facts["document_id"]) for entry in audit_log("document_read")
    ]
    assert sorted(noted) == sorted([("kari", first), ("siri", first), ("siri", second)])
    with pytest.raises(CaseUnknown):
        run_operation(OpenCaseFiles(case_id=CASE), STRANGER)


@pytest.mark.parametrize("actor", FOREIGN)
def test_outsiders_get_not_found(store: ObjectStore, actor: Actor) -> None:
    consume(created(), submitted())
    document_id = document_id_of_an_accepted(store)

    is_user = actor.audience in ("contractor", "operator")
    with pytest.raises(CaseUnknown if is_user else RoleMissing):
        run_operation(ListDocuments(case_id=CASE), actor)
    with pytest.raises(DocumentNotFound if is_user else RoleMissing):
        run_operation(GetDocument(document_id=document_id), actor)
    with pytest.raises(DocumentNotFound):
        run_operation(OpenContent(document_id=document_id), actor)
    assert audit_log("document_read") == []


def test_the_utility_does_not_see_a_draft(store: ObjectStore) -> None:
    consume(created())
    document_id = uploaded(store, oversized(2048)).document_id

    with pytest.raises(DocumentNotFound):
        run_operation(GetDocument(document_id=document_id), SIRI)


def test_empty_firm_or_utility_id_grants_no_access() -> None:
    """An empty id in a token must not match an empty id in a row."""
    for actor in (
        KARI.model_copy(update={"firm_id": ""}),
        KARI.model_copy(update={"utility": ""}),
        SIRI.model_copy(update={"utility": ""}),
    ):
        assert str(access.visible_to(actor)) == "false"


@pytest.mark.parametrize("inspected", [False, True])
def test_unaccepted_document_cannot_be_opened(store: ObjectStore, inspected: bool) -> None:
    consume(created())
    document = uploaded(store, exe_named_pdf())
    if inspected:
        inspect_next_file()

    with pytest.raises(NotAccepted) as refused:
        run_operation(OpenContent(document_id=document.document_id))
    assert refused.value.facts == {"state": "rejected" if inspected else "quarantined"}


def test_every_read_is_audited_with_user_and_document(store: ObjectStore) -> None:
    consume(created(), submitted())
    document_id = document_id_of_an_accepted(store)
    for actor in (KARI, SIRI):
        run_operation(OpenContent(document_id=document_id), actor)

    entries = sorted(audit_log("document_read"), key=lambda entry: entry.position)
    assert [entry.actor["user_id"] for entry in entries] == ["kari", "siri"]
    assert {entry.facts["document_id"] for entry in entries} == {document_id}
    assert {entry.chain for entry in entries} == {f"reads:{CASE}"}


def test_an_unknown_case_and_document_are_not_found(store: ObjectStore) -> None:
    with pytest.raises(CaseUnknown):
        run_operation(ListDocuments(case_id="none"))
    with pytest.raises(DocumentNotFound):
        run_operation(GetDocument(document_id="none"))


def test_firm_member_without_a_role_cannot_see_the_case(store: ObjectStore) -> None:
    consume(created())
    with pytest.raises(CaseUnknown):
        run_operation(ListDocuments(case_id=CASE), KARI.model_copy(update={"roles": frozenset()}))
