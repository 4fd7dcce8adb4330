"""A firm's own documents use the normal upload pipeline, in a folder without a case."""

from __future__ import annotations

import pytest

from services.chassis.messages import Actor, RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import (
    CaseUnknown,
    DocumentNotFound,
    FileTypeNotAllowed,
    NotAccepted,
    UploadNotFound,
)
from services.documents.contract.folders import firm_folder, is_firm_folder
from services.documents.contract.operations import (
    GetDocument,
    ListDocuments,
    ListTrail,
    OpenContent,
    StartFirmUpload,
    StartUpload,
)
from services.documents.contract.types import DocumentView
from services.documents.inspector.inspect_files import inspect_next_file
from services.identity.contract.events.firms import FirmMerged
from services.identity.contract.types.firms import FirmEmails
from tests.storage.documents.stories import (
    ADMINISTRATOR,
    CASE,
    ELSEWHERE,
    KARI,
    NOBODY,
    OTHER_UTILITY,
    SIRI,
    STRANGER,
    UTILITY,
    complete,
    consume,
    created,
    published_types,
    run_operation,
    send,
)
from tests.support.inputs import oversized

PAPER = oversized(2048)
REGISTRAR = SIRI.model_copy(update={"roles": frozenset({"firm_registrar"})})
ADMIN = KARI.model_copy(update={"roles": frozenset({"firm_admin"})})


def proof(store: ObjectStore, filename: str = "adk1.pdf") -> DocumentView:
    """Upload a certificate and leave it in quarantine."""
    request = StartFirmUpload(filename=filename, size=len(PAPER))
    upload = run_operation(request, ADMIN)
    send(store, upload, PAPER)
    return complete(upload, ADMIN)


def test_firm_document_is_inspected_and_gets_no_journal_number(store: ObjectStore) -> None:
    document = proof(store)
    assert (document.state, document.journal_number) == ("quarantined", None)
    assert document.case_id == firm_folder("firm-1", UTILITY)
    assert is_firm_folder(document.case_id)
    assert published_types() == ["document_uploaded.v1"]
    with pytest.raises(NotAccepted):
        run_operation(OpenContent(document_id=document.document_id), REGISTRAR)


def test_only_the_firm_and_the_registrar_can_see_a_firm_document(store: ObjectStore) -> None:
    look = GetDocument(document_id=proof(store).document_id)
    for actor in (ADMIN, REGISTRAR):
        assert run_operation(look, actor).filename == "adk1.pdf"
    elsewhere = REGISTRAR.model_copy(update={"utility": "utility-2"})
    for actor in (STRANGER, ELSEWHERE, SIRI, elsewhere, OTHER_UTILITY):
        with pytest.raises(DocumentNotFound):
            run_operation(look, actor)


@pytest.mark.parametrize("actor", [KARI, REGISTRAR, NOBODY])
def test_only_the_firms_administrator_can_upload(store: ObjectStore, actor: Actor) -> None:
    del store
    with pytest.raises(RoleMissing):
        run_operation(StartFirmUpload(filename="a.pdf", size=1), actor)


@pytest.mark.parametrize("actor", [KARI, ADMIN])
def test_case_operations_cannot_access_the_firms_folder(store: ObjectStore, actor: Actor) -> None:
    folder = proof(store).case_id
    request = StartUpload(case_id=folder, filename="a.pdf", size=9, kind="ANNET")
    with pytest.raises(RoleMissing):
        run_operation(request, actor)
    with pytest.raises(CaseUnknown):
        run_operation(request, STRANGER)


def test_another_firm_cannot_complete_the_upload_and_executables_are_refused(
    store: ObjectStore,
) -> None:
    del store
    upload = run_operation(StartFirmUpload(filename="a.pdf", size=9), ADMIN)
    with pytest.raises(UploadNotFound):
        complete(upload, STRANGER)
    with pytest.raises(FileTypeNotAllowed):
        run_operation(StartFirmUpload(filename="a.exe", size=9), ADMIN)


def test_merged_firms_documents_pass_to_the_surviving_firm(store: ObjectStore) -> None:
    look = GetDocument(document_id=proof(store).document_id)
    consume(created())
    third = ADMIN.model_copy(update={"firm_id": "firm-3"})
    theirs = run_operation(StartFirmUpload(filename="a.pdf", size=9), third)
    merged = FirmMerged(
        firm_id="firm-1",
        orgnr="310529915",
        name="Fjell Rør AS",
        revision=9,
        into="firm-2",
        into_orgnr="312124718",
        into_name="Sluk AS",
        emails=FirmEmails(post="post@sluk.example"),
        language="nb",
    )
    consume(merged, utility="utility-2")
    assert run_operation(look, ADMIN).document_id == look.document_id
    consume(merged)
    assert run_operation(look, STRANGER).document_id == look.document_id
    with pytest.raises(DocumentNotFound):
        run_operation(look, ADMIN)
    for folder in (CASE, theirs.case_id):
        with pytest.raises(CaseUnknown):
            run_operation(ListDocuments(case_id=folder), STRANGER)


def test_the_audit_log_shows_who_read_a_firms_document(store: ObjectStore) -> None:
    document_id = proof(store).document_id
    inspect_next_file()
    run_operation(OpenContent(document_id=document_id), REGISTRAR)
    reads = run_operation(ListTrail(tag="document_read"), ADMINISTRATOR).items
    assert [(x.actor_id, x.facts["document_id"]) for x in reads] == [(SIRI.user_id, document_id)]
