"""Notify: which files stand on the pages of a utility, which pictures nobody needs, and
files that came by mail.
"""

from __future__ import annotations

from base64 import b64decode

from services.chassis.db.work import Work
from services.documents.catalogue import kinds
from services.documents.contract.parts import PART_SIZE, part_count, part_key
from services.documents.domain import filenames
from services.documents.files.intake import quarantine
from services.documents.files.store import uploads
from services.documents.model import CaseAccess, Document, Upload
from services.documents.store import documents, public_files
from services.documents.store.files import objects
from services.notify.contract.events.answers import FileMailed
from services.notify.contract.events.incidents import IncidentPhotoRemoved
from services.notify.contract.events.issues import IssueForgotten
from services.notify.contract.events.public_files import PublicFilesChanged


class NotHeardOfYet(Exception):
    """The case is not known yet; the event is tried again."""


def on_public_files_changed(event: PublicFilesChanged, work: Work) -> None:
    """Whoever may read the page may read its files; what was taken off it is erased."""
    revision = work.cause.sequence if work.cause else 0
    utility = work.actor.utility
    public_files.set_public(work.session, utility, event.document_ids, event.public_since, revision)
    public_files.remove(work.session, utility, event.removed, work.now)


def on_issue_forgotten(event: IssueForgotten, work: Work) -> None:
    """Its pictures are erased: they may show more than the fault."""
    documents.remove_folder(work.session, work.actor.utility, event.reference, work.now)


def on_incident_photo_removed(event: IncidentPhotoRemoved, work: Work) -> None:
    """The duty centre did not want to keep it: it is erased."""
    folder, photo = event.reference, event.document_id
    documents.remove_folder(work.session, work.actor.utility, folder, work.now, only=photo)


def on_file_mailed(event: FileMailed, work: Work) -> None:
    """Store the part, and send the file to inspection once all parts are there, in any order.

    The file is treated as an upload for a message. Raises NotHeardOfYet until the case is known.
    """
    if work.session.get(Document, event.document_id):  # the mail was read twice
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
        raise NotHeardOfYet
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
