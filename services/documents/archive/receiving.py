"""Handling of the archive's replies, which may come early, late, twice or for no known message."""

from __future__ import annotations

from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.logging import logger
from services.documents.archive import rules
from services.documents.archive.answers import Answer, printable, read_answer
from services.documents.archive.port import Reply
from services.documents.archive.sending import WORKER
from services.documents.archive.store import cases, queue, references
from services.documents.archive.transitions import confirm, refuse
from services.documents.model import ArchiveCase, ArchiveEntry, ArchiveReply, Document
from services.documents.store import documents

log = logger(__name__)
MAX_REFERENCE = 200


def handle_reply(reply: Reply) -> None:
    """Apply a reply to its hand-over, or store it until its message is known."""
    answer = read_answer(reply)
    if answer is None:
        log.warning("archive_reply_ignored", type=printable(reply.type))
        return
    ids = [printable(id)[:MAX_REFERENCE] for id in (reply.answers, reply.message_id or "")]
    with begin(WORKER) as work:
        if not _apply(work, ids, answer):
            log.info("archive_reply_unmatched", reference=ids[0])
            early = ArchiveReply(
                id=new_id(), reference=ids[0], received_at=work.now, answer=answer.model_dump()
            )
            work.session.add(early)


def handle_early_reply() -> int:
    """Apply one stored reply whose message is now known. If there is none, purge old ones."""
    with begin(WORKER) as work:
        reply = references.lock_matched_reply(work.session)
        if reply is None:
            references.purge_replies(work.session, work.now - rules.EARLY_REPLY_RETENTION)
            return 0
        _apply(work, [reply.reference], Answer.model_validate(reply.answer))
        work.session.delete(reply)
        return 1


def _apply(work: Work, ids: list[str], answer: Answer) -> bool:
    """Return False if no hand-over has a message with any of the ids."""
    if (found := references.lock(work.session, ids)) is None:
        return False
    message, row, known = found
    if known is None and answer.case_year is not None and answer.case_sequence is not None:
        cases.set_number(work.session, row, answer.case_year, answer.case_sequence, is_manual=False)
    if answer.kind == "receipt" and answer.has_entry and not message.is_update:
        _on_entry_filed(work, row, answer, known)  # whichever attempt it answers
    elif message.message_id != row.message_id:
        return True
    elif answer.kind == "receipt" and message.is_update:
        _on_update_filed(work, row)
    elif row.state in queue.OPEN:
        _on_no_receipt(work, row, answer)
    return True


def _on_entry_filed(
    work: Work, row: ArchiveEntry, answer: Answer, known: ArchiveCase | None
) -> None:
    if row.filed_at is not None:
        if row.filed_by:
            log.warning("archive_receipt_after_manual_filing", document_id=row.document_id)
        return
    year = answer.case_year or (known.year if known else None)
    sequence = answer.case_sequence or (known.sequence if known else None)
    if year and sequence:
        row.number = str(rules.ArchiveNumber(year, sequence, answer.entry_number))
    confirm(row, work.now)


def _on_update_filed(work: Work, row: ArchiveEntry) -> None:
    """Confirm the update, unless the archive may be left with an end date that no longer applies.

    An update can set or change a shielding's end date, and delete the shielding, but not the date.
    """
    confirm(row, work.now)
    shielding = documents.find_shielding(work.session, row.document_id)
    document = work.session.get(Document, row.document_id)
    if document is None or document.amended_at != row.amended_at:
        return  # another update follows
    if shielding is None:
        row.has_end_date = False
    elif row.has_end_date and shielding.ends_on is None:
        refuse(row, "end_date_removed")


def _on_no_receipt(work: Work, row: ArchiveEntry, answer: Answer) -> None:
    if answer.kind == "acknowledged":
        row.state, row.cause, row.detail = "sent", None, ""
        row.due_at = work.now + rules.ACKNOWLEDGED_WAIT
        return
    if answer.kind == "expired":
        row.due_at = min(row.due_at, work.now + rules.retry_pause(row.attempts))
        return
    # The next message gets a new id, so that a repeat of this reply is not taken as its answer.
    row.message_id = None
    if answer.cause == "server_error" and row.attempts < rules.MAX_SERVER_ERRORS:
        row.state, row.cause, row.detail = "waiting", answer.cause, answer.detail
        row.due_at = work.now + rules.retry_pause(row.attempts)
    else:
        refuse(row, answer.cause or "unreadable_reply", answer.detail)
