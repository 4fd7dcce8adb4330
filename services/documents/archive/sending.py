"""Sending of queued hand-overs. A batch is claimed, sent and recorded; any step may be repeated.

A message is built from the entry's present data each time it is sent, so a shielding is never left
out. The archive may have filed an earlier copy instead. `ArchiveEntry.amended_at` therefore keeps
its value from the first attempt, and an update follows if the entry has been amended since.
"""

from __future__ import annotations

import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple

from sqlalchemy import select

from services.chassis import clock, faults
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
from services.documents.model import ArchiveEntry, Document
from services.documents.store import documents
from services.documents.store.files import staging_folder

log = logger(__name__)
WORKER = Actor.system("documents-inspector", "")
BATCH_SIZE = 10
BATCH_SECONDS = 5.0
"""No message is begun after this long, so that its data are fresh and its lease is long enough."""
_CLAIMED = (
    *("message_id", "copies", "amended_at", "has_end_date", "is_attempted", "kommunenr"),
    *("attempts", "due_at"),
)


@dataclass(frozen=True)
class Claim:
    """A hand-over leased to this process. Another may claim it when the lease expires."""

    message_id: str
    is_update: bool
    folder: messages.Folder
    entry: messages.Entry
    before: Mapping[str, Any]
    """The columns that the claim changed, to restore if no attempt is made."""

    def reference(self, reference: str) -> dict[str, Any]:
        """Return the row of an id by which replies may name the message."""
        document = self.entry.document
        return {
            "reference": reference,
            "utility": document.utility,
            "case_id": document.case_id,
            "document_id": document.id,
            "message_id": self.message_id,
            "is_update": self.is_update,
        }


class Outcome(NamedTuple):
    """Why an attempt failed, or else the transport's id of the message."""

    cause: HandoverCause | None = None
    detail: str = ""
    reference: str = ""


def queue_entries() -> int:
    """Queue new entries and changes to filed ones. Returns 0 when the queue is up to date."""
    with begin(WORKER) as work:
        added = queue.add_entries(work.session, work.now)
    with begin(WORKER) as work:
        return added + queue.add_changes(work.session, work.now)


def send_next(archive: Archive) -> int:
    """Send a batch of due hand-overs. Returns 0 if there is none, or the archive is unavailable."""
    with begin(WORKER) as work:
        rows = queue.lock_due(work.session, work.now, BATCH_SIZE)
        claims = _claim_all(work, rows) if rows else []
    outcomes: dict[str, Outcome] = {}
    until, is_available = clock.monotonic() + BATCH_SECONDS, True
    for claim in claims:
        outcome = outcomes[claim.entry.document.id] = _send(archive, claim)
        is_available = outcome.cause != "unavailable"
        if not is_available or clock.monotonic() > until:
            break
    if claims:
        faults.point("between-archive-and-row")
        _record(claims, outcomes)
    return len(rows) if is_available else 0


def _claim_all(work: Work, rows: Sequence[ArchiveEntry]) -> list[Claim]:
    """Lease the hand-overs for which a message can be sent, and refuse the others."""
    session, ids = work.session, [row.document_id for row in rows]
    found = {x.id: x for x in session.scalars(select(Document).where(Document.id.in_(ids)))}
    shieldings = documents.find_shieldings(session, ids)
    folders = cases.load_folders(session, {row.case_id for row in rows})
    due_at = work.now + rules.lease(sum(each.size for each in found.values()))
    claims = []
    for row in rows:
        document, folder = found.get(row.document_id), folders.get(row.case_id)
        if document is None or folder is None or document.removed_at:
            session.delete(row)
        elif obstacle := _find_obstacle(row, document, folder):
            refuse(row, *obstacle)
        else:
            entry = messages.Entry(document, shieldings.get(document.id))
            claims.append(_claim(row, folder, entry, due_at))
    queue.save_all(session, [row for row in rows if row not in session.deleted])
    references.add(session, [claim.reference(claim.message_id) for claim in claims])
    return claims


def _find_obstacle(
    row: ArchiveEntry, document: Document, folder: messages.Folder
) -> tuple[HandoverCause, str] | None:
    if document.state != "accepted":
        return "withdrawn", ""
    if row.filed_by:
        return "changed_after_manual", ""
    if row.message_id and row.copies >= len(rules.RECEIPT_WAITS):
        return "no_receipt", ""
    if folder.kommunenr and folder.settings is None:
        return "recipient", f"Municipality {folder.kommunenr} has no archive settings."
    return None


def _claim(
    row: ArchiveEntry, folder: messages.Folder, entry: messages.Entry, due_at: datetime
) -> Claim:
    before, is_update = {name: getattr(row, name) for name in _CLAIMED}, row.filed_at is not None
    if row.message_id is None:
        row.message_id, row.copies = str(uuid.uuid4()), 0
        if is_update or not row.is_attempted:
            row.amended_at = entry.document.amended_at
    row.has_end_date |= bool(entry.shielding and entry.shielding.ends_on)
    row.is_attempted, row.kommunenr = True, folder.kommunenr
    row.attempts += 1
    row.due_at = due_at
    return Claim(row.message_id, is_update, folder, entry, before)


def _send(archive: Archive, claim: Claim) -> Outcome:
    try:
        with staging_folder() as scratch:
            return Outcome(reference=archive.send(_build(claim, Path(scratch))))
    except ArchiveRefusedError as error:
        return Outcome(error.cause, error.detail)
    except FileMissingError:
        return Outcome("file_missing")
    except ArchiveUnavailableError as error:
        return Outcome("unavailable", str(error))
    except Exception as error:  # such as the object store; the entry's back-off lets others pass
        log.exception("archive_not_sent", document_id=claim.entry.document.id)
        return Outcome("unavailable", type(error).__name__)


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


def _record(claims: Sequence[Claim], outcomes: Mapping[str, Outcome]) -> None:
    """Store the outcome of each attempt, and release the hand-overs that were not tried."""
    with begin(WORKER) as work:
        rows = queue.lock_all(work.session, [claim.entry.document.id for claim in claims])
        sent = []
        for claim in claims:
            row, outcome = rows.get(claim.entry.document.id), outcomes.get(claim.entry.document.id)
            if row and outcome and outcome.reference:
                sent.append(claim.reference(outcome.reference))
            if row and _is_current(row, claim):
                _settle(row, claim, outcome, work.now)
        queue.save_all(work.session, rows.values())
        references.add(work.session, sent)


def _settle(row: ArchiveEntry, claim: Claim, outcome: Outcome | None, now: datetime) -> None:
    if outcome is None:
        for name, value in claim.before.items():
            setattr(row, name, value)
    elif outcome.cause is None:
        row.state, row.cause, row.detail = "sent", None, ""
        row.copies += 1
        row.due_at = max(row.due_at, now + rules.receipt_wait(row.copies))
    elif outcome.cause == "unavailable":
        row.cause, row.detail = outcome.cause, printable(outcome.detail)
        row.due_at = now + rules.retry_pause(row.attempts)
    else:
        refuse(row, outcome.cause, outcome.detail)


def _is_current(row: ArchiveEntry, claim: Claim) -> bool:
    """Return whether neither a reply nor a person has settled the message since the claim."""
    return row.message_id == claim.message_id and row.state in queue.OPEN
