"""Handlers for the notify service's events: public files, removed images and e-mail attachments."""

from __future__ import annotations

from base64 import b64decode

from services.chassis.db.work import Work
from services.documents.catalogue import kinds
from services.documents.contract.parts import PART_SIZE, part_count, part_key
from services.documents.files.intake import quarantine
from services.documents.files.rules import filenames
from services.documents.files.store import uploads
from services.documents.model import CaseAccess, Document, Upload
from services.documents.store import documents, public_files
from services.documents.store.files import objects
from services.notify.contract.events.answers import FileMailed
from services.notify.contract.events.incidents import IncidentPhotoRemoved
from services.notify.contract.events.issues import IssueForgotten
from services.notify.contract.events.public_files import PublicFilesChanged


class CaseNotKnownYet(Exception):
    """The event's case is not in the read model yet, so the event will be retried."""


def on_public_files_changed(event: PublicFilesChanged, work: Work) -> None:
    """Give a page's files the page's visibility, and erase files that were removed from it."""
    revision = work.cause.sequence if work.cause else 0
    utility = work.actor.utility
    public_files.set_public(work.session, utility, event.document_ids, event.public_since, revision)
    public_files.remove(work.session, utility, event.removed, work.now)


def on_issue_forgotten(event: IssueForgotten, work: Work) -> None:
    """Erase a purged problem report's screenshots, which may show unrelated data."""
    documents.remove_folder(work.session, work.actor.utility, event.reference, work.now)


def on_incident_photo_removed(event: IncidentPhotoRemoved, work: Work) -> None:
    """Erase an incident photo that the duty centre removed."""
    folder, photo = event.reference, event.document_id
    documents.remove_folder(work.session, work.actor.utility, folder, work.now, only=photo)


def on_file_mailed(event: FileMailed, work: Work) -> None:
    """Store one chunk of an e-mail attachment, and quarantine the file once all chunks have
    arrived.

    Chunks may arrive in any order. The file is treated like an upload attached to a case message.
    Raises CaseNotKnownYet until the case is known.
    """
    if work.session.get(Document, event.document_id):  # the e-mail was processed twice
        return
    content = b64decode(event.content)
    upload = work.session.get(Upload, event.document_id)
    upload = upload or _start_upload(work, event, event.size or len(content))
    objects().put(part_key(upload.id, event.part), [content], len(content))
    if len(uploads.arrived_parts(upload)) == part_count(upload.size):
        quarantine(work, upload, None, None, document_id=event.document_id)


def _start_upload(work: Work, event: FileMailed, size: int) -> Upload:
    case = work.session.get(CaseAccess, event.case_id)
    if case is None or case.utility != work.actor.utility:
        raise CaseNotKnownYet
    upload = Upload(
        id=event.document_id,
        utility=case.utility,
        case_id=case.case_id,
        journal_type="I",
        firm_id=case.firm_id,
        uploader_id=event.sender_id,
        uploader_name=event.sender_name,
        filename=filenames.clean(event.filename),
        kind=kinds.ANY_KIND,
        size=size,
        answers="message",
        part_size=PART_SIZE,
        created_at=work.now,
        expires_at=work.now + uploads.LIFETIME,
    )
    work.session.add(upload)
    return upload
