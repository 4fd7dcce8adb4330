"""What the disposal of a case needs from the hand-over."""

from __future__ import annotations

from sqlalchemy import ColumnElement, delete, exists
from sqlalchemy.orm import Session, aliased

from services.documents.model import (
    ArchiveCase,
    ArchiveEntry,
    ArchiveReference,
    CaseAccess,
    Document,
)


def is_confirmed() -> ColumnElement[bool]:
    """Filter `CaseAccess` to cases whose entries are all in the archive, with every later change.

    An entry that is in quarantine, has no running number yet or predates the hand-over's first day
    is unconfirmed. An entry filed by hand is confirmed, and so is a case without entries.
    """
    entry, handover, open_handover = aliased(Document), aliased(ArchiveEntry), aliased(ArchiveEntry)
    is_filed = exists().where(
        handover.document_id == entry.id, handover.amended_at.is_not_distinct_from(entry.amended_at)
    )
    has_unfiled = exists().where(
        entry.case_id == CaseAccess.case_id,
        entry.journal_number.is_not(None),
        entry.redacts.is_(None),
        entry.state != "rejected",
        ~is_filed.correlate(entry),
    )
    has_open = exists().where(
        open_handover.case_id == CaseAccess.case_id, open_handover.state != "filed"
    )
    return ~has_unfiled.correlate(CaseAccess) & ~has_open.correlate(CaseAccess)


def delete_for_case(session: Session, case_id: str) -> None:
    """Delete the hand-over's records of a case, including its number in the archive."""
    for table in (ArchiveEntry, ArchiveReference, ArchiveCase):
        session.execute(delete(table).where(table.case_id == case_id))
