"""Public files are inspected like other uploads, and are readable while their page is public."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import DocumentNotFound, FileTypeNotAllowed
from services.documents.contract.operations import (
    DrawPage,
    GetDocument,
    OpenContent,
    OpenPage,
    StartPublicFile,
)
from services.documents.contract.types import DocumentView, PublicFileKind
from services.documents.files import sweeps as files_sweeps
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.store import public_files
from services.notify.contract.events.public_files import PublicFilesChanged
from tests.storage.documents.letters.test_letters import utility
from tests.storage.documents.stories import (
    KARI,
    NOBODY,
    SIRI,
    SYSTEM,
    UTILITY,
    complete,
    consume,
    created,
    run_operation,
    send,
    sent_events,
    uploaded,
)
from tests.support.inputs import jpeg_trench_photo, pdf_fdv_separator

PDF = pdf_fdv_separator()
EDITOR = SIRI.model_copy(update={"user_id": "ravn", "roles": frozenset({"editor"})})
NEIGHBOUR = EDITOR.model_copy(update={"utility": "utility-2"})
BYTES: dict[PublicFileKind, tuple[str, bytes]] = {
    "picture": ("fagdag.jpg", jpeg_trench_photo()),
    "attachment": ("program.pdf", PDF),
}


def inspected(store: ObjectStore, kind: PublicFileKind) -> DocumentView:
    """Upload a file as an editor and pass it through inspection."""
    filename, content = BYTES[kind]
    upload = run_operation(StartPublicFile(kind=kind, filename=filename, size=len(content)), EDITOR)
    send(store, upload, content)
    document = complete(upload, EDITOR)
    assert inspect_next_file() == 1
    return document


def on_page(*files: DocumentView, public: bool, removed: tuple[DocumentView, ...] = ()) -> None:
    """Deliver the notify service's event with a news article's files and visibility."""
    consume(
        PublicFilesChanged(
            shown_on="news:fagdag",
            document_ids=[file.document_id for file in files],
            removed=[file.document_id for file in removed],
            public_since=clock.now() - timedelta(minutes=1) if public else None,
        )
    )


def test_file_is_public_while_its_page_is_public(store: ObjectStore) -> None:
    picture, attachment = inspected(store, "picture"), inspected(store, "attachment")
    reported = {
        each["document_id"]: each["reason"] for each in sent_events("public_file_inspected.v1")
    }
    assert reported == {picture.document_id: None, attachment.document_id: None}
    seen, read = (
        DrawPage(document_id=picture.document_id),
        OpenContent(document_id=attachment.document_id),
    )
    on_page(picture, attachment, public=False)
    assert run_operation(seen, EDITOR).key
    for outsider in (NOBODY, KARI, SIRI, NEIGHBOUR):
        for request in (seen, read):
            with pytest.raises(DocumentNotFound):
                run_operation(request, outsider)
    on_page(picture, attachment, public=True)
    for reader in (NOBODY, KARI, NEIGHBOUR):
        assert run_operation(OpenPage(document_id=picture.document_id), reader).key
        assert run_operation(read, reader).filename == "program.pdf"
    with pytest.raises(DocumentNotFound):  # the original may hold a location
        run_operation(OpenContent(document_id=picture.document_id), NOBODY)
    on_page(picture, attachment, public=False)
    with pytest.raises(DocumentNotFound):
        run_operation(read, NOBODY)
    with begin(SYSTEM) as work:
        for since, revision in ((None, 9), (work.now, 8)):
            public_files.set_public(
                work.session, UTILITY, [attachment.document_id], since, revision
            )
    with pytest.raises(DocumentNotFound):  # a stale event, delivered late
        run_operation(read, NOBODY)


def test_a_file_of_a_case_never_becomes_public(store: ObjectStore) -> None:
    consume(created())
    secret = uploaded(store, PDF)
    assert inspect_next_file() == 1
    on_page(secret, public=True)
    with pytest.raises(DocumentNotFound):
        run_operation(OpenContent(document_id=secret.document_id), NOBODY)
    on_page(secret, public=True, removed=(secret,))
    with pytest.raises(DocumentNotFound):
        run_operation(OpenContent(document_id=secret.document_id), NOBODY)
    assert run_operation(GetDocument(document_id=secret.document_id)).state == "accepted"


def test_file_removed_from_its_page_or_never_used_is_erased(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    consume(utility())
    kept, removed, forgotten = (inspected(store, "attachment") for _ in range(3))
    on_page(kept, removed, public=True)
    on_page(kept, public=True, removed=(removed,))
    on_page(removed, public=True)  # a stale event, delivered late
    for hidden in (removed, forgotten):
        with pytest.raises(DocumentNotFound):
            run_operation(OpenContent(document_id=hidden.document_id), NOBODY)
    began = clock.now()
    for hours, unused in ((23, 0), (25, 1)):
        moment = began + timedelta(hours=hours)
        monkeypatch.setattr(clock, "now", lambda at=moment: at)
        with begin(SYSTEM) as work:
            assert files_sweeps.remove_unused_public_files(work) == unused
    with begin(SYSTEM) as work:
        assert files_sweeps.erase_removed(work) == 2
    for gone in (removed, forgotten):
        with pytest.raises(DocumentNotFound):
            run_operation(GetDocument(document_id=gone.document_id), EDITOR)
    assert run_operation(OpenContent(document_id=kept.document_id), NOBODY).size == len(PDF)


def test_editors_upload_pictures_and_pdfs(store: ObjectStore) -> None:
    del store
    film = StartPublicFile(kind="attachment", filename="film.mp4", size=1)
    with pytest.raises(FileTypeNotAllowed):
        run_operation(film, EDITOR)
    for other in (SIRI, KARI):
        with pytest.raises(RoleMissing):
            run_operation(film, other)
    assert (
        run_operation(film.model_copy(update={"filename": "a.pdf"}), EDITOR).case_id
        == f"public:{UTILITY}"
    )
