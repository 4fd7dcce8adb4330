"""Sending of queued hand-overs. Each step is its own transaction, and any may be repeated.

A message is built from the entry's present data each time it is sent, so a shielding is never left
out. The archive may have filed an earlier copy instead. `ArchiveEntry.amended_at` therefore keeps
its value from the first attempt, and an update follows if the entry has been amended since.
"""

from __future__ import annotations

import uuid
from dataclasses import dataclass
from pathlib import Path

from services.chassis import faults
from services.chassis.db.planned import PLANNED
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.chassis.messages import Actor
from services.documents.archive import messages, rules
from services.documents.archive.answers import printable
from services.documents.archive.files import FileMissingError, copy_file, rendered
from services.documents.archive.port import (
    Archive,
    ArchiveRefusedError,
    ArchiveUnavailableError,
    OutgoingMessage,
)
from services.documents.archive.store import cases, queue, references
from services.documents.archive.transitions import refuse
from services.documents.contract.archive import HandoverCause
from services.documents.model import ArchiveEntry, CaseAccess, Document
from services.documents.store import documents
from services.documents.store.files import staging_folder

log = logger(__name__)
WORKER = Actor.system("documents-inspector", "")


@dataclass(frozen=True)
class Claim:
    """A hand-over leased to this process. Another may claim it when the lease expires."""

    message_id: str
    is_update: bool
    folder: messages.Folder
    entry: messages.Entry


def queue_entries() -> int:
    """Queue new entries and changes to filed ones. Returns 0 when the queue is up to date."""
    with begin(WORKER) as work:
        added = queue.add_entries(work.session, work.now)
    with begin(WORKER) as work:
        return added + queue.add_changes(work.session, work.now)


def send_next(archive: Archive) -> int:
    """Send the next due hand-over. Returns 0 if there is none, or the archive is unavailable."""
    with begin(WORKER) as work:
        row = queue.lock_next(work.session, work.now)
        if row is None:
            return 0
        claim = _claim(work, row)
    if claim is None:
        return 1
    try:
        with staging_folder() as scratch:
            reference = archive.send(_build(claim, Path(scratch)))
    except ArchiveRefusedError as error:
        _record_failure(claim, error.cause, error.detail)
    except FileMissingError:
        _record_failure(claim, "file_missing", "")
    except ArchiveUnavailableError as error:
        _record_failure(claim, "unavailable", str(error))
        return 0
    except Exception as error:  # such as the object store; the entry's back-off lets others pass
        log.exception("archive_not_sent", document_id=claim.entry.document.id)
        _record_failure(claim, "unavailable", type(error).__name__)
        return 0
    else:
        faults.point("between-archive-and-row")
        _record_sent(claim, reference)
    return 1


def _claim(work: Work, row: ArchiveEntry) -> Claim | None:
    """Lease the hand-over, or refuse it and return None if no message can be sent."""
    session, is_update = work.session, row.filed_at is not None
    document = session.get(Document, row.document_id, execution_options=PLANNED)
    case = session.get(CaseAccess, row.case_id, execution_options=PLANNED)
    if document is None or case is None or document.removed_at:
        session.delete(row)
        return None
    if document.state != "accepted":
        refuse(row, "withdrawn")
        return None
    if row.filed_by:
        refuse(row, "changed_after_manual")
        return None
    if row.message_id and row.copies >= len(rules.RECEIPT_WAITS):
        refuse(row, "no_receipt")
        return None
    folder = cases.load_folder(session, case)
    if folder.kommunenr and folder.settings is None:
        refuse(row, "recipient", f"Municipality {folder.kommunenr} has no archive settings.")
        return None
    if row.message_id is None:
        row.message_id, row.copies = str(uuid.uuid4()), 0
        references.add(session, row.message_id, row, row.message_id, is_update=is_update)
        if is_update or not row.is_attempted:
            row.amended_at = document.amended_at
    entry = messages.Entry(document, documents.find_shielding(session, document.id))
    row.has_end_date |= bool(entry.shielding and entry.shielding.ends_on)
    row.is_attempted, row.kommunenr = True, folder.kommunenr
    row.attempts += 1
    row.due_at = work.now + rules.lease(0 if is_update else document.size)
    return Claim(row.message_id, is_update, folder, entry)


def _build(claim: Claim, scratch: Path) -> OutgoingMessage:
    files = {messages.PAYLOAD: scratch / messages.PAYLOAD}
    if claim.is_update:
        xml = messages.update_message(claim.entry)
    else:
        document = rendered(claim.entry.document, WORKER)
        name = messages.attachment_name(document)
        files[name] = scratch / name
        copy_file(document, files[name])
        xml = messages.create_message(claim.folder, messages.Entry(document, claim.entry.shielding))
    files[messages.PAYLOAD].write_bytes(xml)
    return OutgoingMessage(
        id=claim.message_id,
        utility=claim.folder.case.utility,
        recipient=claim.folder.settings.recipient if claim.folder.settings else "",
        type=messages.UPDATE if claim.is_update else messages.CREATE,
        files=files,
        kommunenr=claim.folder.kommunenr,
    )


def _record_sent(claim: Claim, reference: str) -> None:
    with begin(WORKER) as work:
        row = queue.lock(work.session, claim.entry.document.id)
        if row is None:
            return
        references.add(work.session, reference, row, claim.message_id, is_update=claim.is_update)
        if _is_current(row, claim):
            row.state, row.cause, row.detail = "sent", None, ""
            row.copies += 1
            row.due_at = max(row.due_at, work.now + rules.receipt_wait(row.copies))


def _record_failure(claim: Claim, cause: HandoverCause, detail: str) -> None:
    with begin(WORKER) as work:
        row = queue.lock(work.session, claim.entry.document.id)
        if row is None or not _is_current(row, claim):
            return
        if cause == "unavailable":
            row.cause, row.detail = cause, printable(detail)
            row.due_at = work.now + rules.retry_pause(row.attempts)
        else:
            refuse(row, cause, detail)


def _is_current(row: ArchiveEntry, claim: Claim) -> bool:
    """Return whether neither a reply nor a person has settled the message since the claim."""
    return row.message_id == claim.message_id and row.state in queue.OPEN
