"""Validation of incoming files and their entry into quarantine."""

from __future__ import annotations

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.documents.catalogue import kinds
from services.documents.contract.errors import FileEmpty, FileTooLarge, FileTypeNotAllowed
from services.documents.contract.folders import is_firm_folder
from services.documents.contract.types import Entry
from services.documents.domain import filenames
from services.documents.journal.locked_document import LockedDocument
from services.documents.model import Document, Upload
from services.documents.store import cases, documents
from services.documents.store.inspector_calls import wake_inspector


def ensure_allowed(filename: str, size: int, kind: str) -> None:
    """Validate a file's extension and size. Raises FileTypeNotAllowed, FileEmpty, FileTooLarge."""
    format = kinds.allowed_format(filename, kind)
    if format is None:
        raise FileTypeNotAllowed(allowed=kinds.allowed_extensions(kind))
    if size == 0:
        raise FileEmpty
    if size > kinds.max_size(format):
        raise FileTooLarge(limit=kinds.max_size(format))


def quarantine(
    work: Work,
    upload: Upload,
    entry: Entry | None,
    sha256: str | None,
    *,
    document_id: str = "",
) -> LockedDocument:
    """Create a quarantined document from a complete upload and wake the inspector.

    A new id is generated unless `document_id` is given.
    """
    is_sent = entry is not None or is_firm_folder(upload.case_id)
    redacts = entry.redacts if entry else None
    is_numbered = is_sent and redacts is None
    row = Document(
        id=document_id or new_id(),
        utility=upload.utility,
        case_id=upload.case_id,
        upload_id=upload.id,
        journal_type=upload.journal_type,
        firm_id=upload.firm_id,
        filename=upload.filename,
        title=entry.title if entry else filenames.stem(upload.filename),
        dated_on=(entry.dated_on if entry else None) or work.now.astimezone(OSLO).date(),
        kind=upload.kind,
        answers=upload.answers,
        uploader_id=upload.uploader_id,
        uploader_name=upload.uploader_name,
        created_at=work.now,
        sent_at=work.now if is_sent else None,
        journal_number=cases.take_journal_number(work.session, upload.case_id)
        if is_numbered
        else None,
        redacts=redacts,
        state="quarantined",
        size=upload.size,
        sha256=sha256,
        attempts=0,
        leased_until=work.now,
        publication="waiting" if is_numbered and entry and upload.journal_type == "U" else None,
        shielding_revision=0,
    )
    if redacts:
        documents.link_redacted_copy(work.session, row)
    work.session.add(row)
    wake_inspector(work.session)
    upload.document_id = row.id
    document = LockedDocument(work, row)
    document.upload(entry.shield if entry else None)
    return document
