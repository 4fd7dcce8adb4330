"""Queries of the archivist's desk."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, Select, and_, func, or_, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.documents.archive.rules import OVERDUE_AFTER
from services.documents.archive.store.queue import OPEN, requeued
from services.documents.contract.archive import MANUAL_CAUSES, ArchiveHandover, HandoverCounts
from services.documents.model import ArchiveEntry, ArchiveSettings, CaseAccess, Document

TEXT_SETTINGS = ("recipient", "archive_part", "unit", "classification_system", "class_id")


def lock_settings(session: Session, utility: str) -> ArchiveSettings:
    """Lock the utility's settings, creating empty ones if needed."""
    empty = {"utility": utility, "queued": {}, **dict.fromkeys(TEXT_SETTINGS, "")}
    session.execute(insert(ArchiveSettings).values(empty).on_conflict_do_nothing())
    return session.get_one(ArchiveSettings, utility, with_for_update=True)


def count(session: Session, utility: str) -> HandoverCounts:
    """Count the utility's hand-overs by state."""
    rows = session.execute(
        select(ArchiveEntry.state, func.count())
        .where(ArchiveEntry.utility == utility)
        .group_by(ArchiveEntry.state)
    )
    return HandoverCounts.model_validate(dict(rows.all()))


def list_needing_attention(
    session: Session, utility: str, now: datetime, after: str, limit: int
) -> Sequence[ArchiveHandover]:
    """Return refused and overdue hand-overs whose document id sorts after `after`."""
    return _list(
        session, _needs_attention(utility, now), ArchiveEntry.document_id > after, limit=limit
    )


def select_unfiled(utility: str, now: datetime) -> Select[str]:
    return select(ArchiveEntry.document_id).where(_needs_attention(utility, now))


def list_for_case(session: Session, case_id: str) -> Sequence[ArchiveHandover]:
    """Return the hand-overs of a case's entries."""
    return _list(session, ArchiveEntry.case_id == case_id)


def view(session: Session, document_id: str) -> ArchiveHandover:
    """Return an existing hand-over."""
    return _list(session, ArchiveEntry.document_id == document_id)[0]


def requeue_all(session: Session, utility: str, now: datetime) -> int:
    """Make every refused or overdue hand-over that can be sent due now; return their number."""
    changed = session.execute(
        update(ArchiveEntry)
        .where(
            _needs_attention(utility, now),
            func.coalesce(ArchiveEntry.cause, "").not_in(MANUAL_CAUSES),
        )
        .values(requeued(now))
        .returning(ArchiveEntry.document_id)
        .execution_options(synchronize_session=False)
    )
    return len(changed.all())


def _needs_attention(utility: str, now: datetime) -> ColumnElement[bool]:
    is_overdue = and_(ArchiveEntry.state.in_(OPEN), ArchiveEntry.queued_at < now - OVERDUE_AFTER)
    is_failing = and_(ArchiveEntry.state.in_(OPEN), ArchiveEntry.cause == "unavailable")
    return and_(
        ArchiveEntry.utility == utility,
        or_(ArchiveEntry.state == "refused", is_overdue, is_failing),
    )


def _list(
    session: Session, *filters: ColumnElement[bool], limit: int | None = None
) -> Sequence[ArchiveHandover]:
    rows = session.execute(
        select(ArchiveEntry, Document.title, Document.journal_number, CaseAccess.number)
        .join(Document, Document.id == ArchiveEntry.document_id)
        .join(CaseAccess, CaseAccess.case_id == ArchiveEntry.case_id)
        .where(*filters)
        .order_by(ArchiveEntry.document_id)
        .limit(limit)
    )
    return [
        ArchiveHandover(
            document_id=row.document_id,
            case_id=row.case_id,
            case_number=case_number or "",
            journal_number=journal_number or 0,
            title=title,
            state=row.state,
            is_update=row.filed_at is not None and row.state != "filed",
            cause=row.cause,
            detail=row.detail,
            queued_at=row.queued_at,
            archive_number=row.number,
            filed_at=row.filed_at,
            filed_by=row.filed_by,
        )
        for row, title, journal_number, case_number in rows
    ]
