"""Queries that match the archive's replies to the messages that they answer."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, delete, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db.planned import PLANNED
from services.documents.model import ArchiveCase, ArchiveEntry, ArchiveReference, ArchiveReply

_WITH_HAND_OVER = (
    select(ArchiveReference, ArchiveEntry, ArchiveCase)
    .join(ArchiveEntry, ArchiveEntry.document_id == ArchiveReference.document_id)
    .outerjoin(ArchiveCase, ArchiveCase.case_id == ArchiveEntry.case_id)
    .where(ArchiveReference.reference == bindparam("reference"))
    .with_for_update(of=ArchiveEntry)
    .execution_options(**PLANNED)
)


def add(session: Session, rows: Sequence[dict[str, Any]]) -> None:
    """Store ids by which replies may name their messages. Idempotent."""
    if rows:
        session.execute(insert(ArchiveReference).values(list(rows)).on_conflict_do_nothing())


def lock(
    session: Session, references: Sequence[str]
) -> tuple[ArchiveReference, ArchiveEntry, ArchiveCase | None] | None:
    """Return the first known message, its locked hand-over and the number of its case."""
    for reference in references:
        if found := session.execute(_WITH_HAND_OVER, {"reference": reference}).first():
            return found[0], found[1], found[2]
    return None


def lock_matched_reply(session: Session) -> ArchiveReply | None:
    """Lock the oldest early reply whose message is now known."""
    return session.scalars(
        select(ArchiveReply)
        .join(ArchiveReference, ArchiveReference.reference == ArchiveReply.reference)
        .order_by(ArchiveReply.id)
        .limit(1)
        .with_for_update(of=ArchiveReply, skip_locked=True)
    ).first()


def purge_replies(session: Session, before: datetime) -> None:
    """Delete replies that have not matched any message."""
    session.execute(delete(ArchiveReply).where(ArchiveReply.received_at < before))
