"""Queries that match the archive's replies to the messages that they answer."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import delete, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db.planned import PLANNED
from services.documents.model import ArchiveReference, ArchiveReply


def add(session: Session, rows: Sequence[dict[str, Any]]) -> None:
    """Store ids by which replies may name their messages. Idempotent."""
    if rows:
        session.execute(insert(ArchiveReference).values(list(rows)).on_conflict_do_nothing())


def find(session: Session, references: Sequence[str]) -> ArchiveReference | None:
    """Return the message named by the first known id."""
    found = (
        session.get(ArchiveReference, reference, execution_options=PLANNED)
        for reference in references
    )
    return next(filter(None, found), None)


def lock_matched_reply(session: Session) -> tuple[ArchiveReply, ArchiveReference] | None:
    """Lock the oldest early reply whose message is now known."""
    found = session.execute(
        select(ArchiveReply, ArchiveReference)
        .join(ArchiveReference, ArchiveReference.reference == ArchiveReply.reference)
        .order_by(ArchiveReply.id)
        .limit(1)
        .with_for_update(of=ArchiveReply, skip_locked=True)
    ).first()
    return (found[0], found[1]) if found else None


def purge_replies(session: Session, before: datetime) -> None:
    """Delete replies that have not matched any message."""
    session.execute(delete(ArchiveReply).where(ArchiveReply.received_at < before))
