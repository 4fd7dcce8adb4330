"""The queue of hand-overs: adding entries and changes, and claiming the next one."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import ColumnElement, DateTime, Text, delete, func, literal, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db.planned import PLANNED
from services.chassis.norway import start_of_day
from services.documents.model import ArchiveEntry, ArchiveSettings, Document, JournalCounter

BATCH_SIZE = 1000
OPEN = ("waiting", "sent")
"""The states in which the portal sends, or resends, by itself."""


def is_enabled() -> ColumnElement[bool]:
    """Filter to the hand-overs of utilities that have set a first day."""
    enabled = select(ArchiveSettings.utility).where(ArchiveSettings.since.is_not(None))
    return ArchiveEntry.utility.in_(enabled)


def add_entries(session: Session, now: datetime) -> int:
    """Queue entries that got their running number since the last call; return how many were read.

    Running numbers have no gaps and are committed in order, so a high-water mark misses none.
    """
    mark = func.coalesce(ArchiveSettings.queued[JournalCounter.year.cast(Text)].as_integer(), 0)
    behind = session.execute(
        select(ArchiveSettings, JournalCounter.year, JournalCounter.last)
        .join(JournalCounter, JournalCounter.utility == ArchiveSettings.utility)
        # Release 0.4 could number an application on paper in the year before it was journalled.
        .where(JournalCounter.year >= func.extract("year", ArchiveSettings.since) - 1)
        .where(JournalCounter.last > mark)
        .order_by(JournalCounter.year)
        .with_for_update(of=ArchiveSettings, skip_locked=True)
    ).all()
    return sum(_add_batch(session, settings, year, last, now) for settings, year, last in behind)


def _add_batch(
    session: Session, settings: ArchiveSettings, year: int, last: int, now: datetime
) -> int:
    after: int = settings.queued.get(str(year), 0)
    until = min(last, after + BATCH_SIZE)
    entries = select(
        Document.id,
        Document.utility,
        Document.case_id,
        literal("waiting"),
        literal(now, DateTime(timezone=True)),
        # Due in the past, so that entries are sent in the journal's order.
        Document.sent_at + Document.journal_number * literal(timedelta(microseconds=1)),
    ).where(
        Document.utility == settings.utility,
        Document.journal_year == year,
        Document.journal_sequence.between(after + 1, until),
        Document.sent_at >= start_of_day(settings.since or now.date()),
        Document.removed_at.is_(None),
    )
    columns = ["document_id", "utility", "case_id", "state", "queued_at", "due_at"]
    session.execute(insert(ArchiveEntry).from_select(columns, entries).on_conflict_do_nothing())
    settings.queued = {**settings.queued, str(year): until}
    return until - after


def add_changes(session: Session, now: datetime) -> int:
    """Queue an update for each filed entry that has been amended since; return their number."""
    amended = (
        update(ArchiveEntry)
        .where(
            ArchiveEntry.document_id == Document.id,
            ArchiveEntry.state == "filed",
            Document.amended_at.is_not(None),
            Document.amended_at.is_distinct_from(ArchiveEntry.amended_at),
            is_enabled(),
        )
        .values(**requeued(now), queued_at=now, message_id=None)
        .returning(ArchiveEntry.document_id)
        .execution_options(synchronize_session=False)
    )
    return len(session.execute(amended).all())


def requeued(now: datetime) -> dict[str, Any]:
    """Return the column values of a hand-over that is to be sent now."""
    return {
        "state": "waiting",
        "due_at": now,
        "attempts": 0,
        "copies": 0,
        "cause": None,
        "detail": "",
    }


def drop_unsent_before(session: Session, utility: str, start: datetime) -> None:
    """Remove entries journalled before `start` from the queue, unless they may have been sent."""
    session.execute(
        delete(ArchiveEntry)
        .where(
            ArchiveEntry.utility == utility,
            ArchiveEntry.state == "waiting",
            ArchiveEntry.filed_at.is_(None),
            ~ArchiveEntry.is_attempted,
            ArchiveEntry.document_id == Document.id,
            Document.sent_at < start,
        )
        .execution_options(synchronize_session=False)
    )


def lock_due(session: Session, now: datetime, limit: int) -> Sequence[ArchiveEntry]:
    """Lock the hand-overs that have been due longest, skipping those locked by other workers."""
    return session.scalars(
        select(ArchiveEntry)
        .where(ArchiveEntry.state.in_(OPEN), ArchiveEntry.due_at <= now, is_enabled())
        .order_by(ArchiveEntry.due_at, ArchiveEntry.document_id)
        .limit(limit)
        .with_for_update(skip_locked=True)
    ).all()


def lock_all(session: Session, document_ids: Sequence[str]) -> dict[str, ArchiveEntry]:
    """Lock the entries' hand-overs, and return them by document id."""
    chosen = select(ArchiveEntry).where(ArchiveEntry.document_id.in_(document_ids))
    rows = session.scalars(chosen.order_by(ArchiveEntry.document_id).with_for_update())
    return {row.document_id: row for row in rows}


def save_all(session: Session, rows: Collection[ArchiveEntry]) -> None:
    """Write locked hand-overs in one statement, where a flush needs one each, and detach them."""
    names = ArchiveEntry.__table__.columns.keys()
    values = [{name: getattr(row, name) for name in names} for row in rows]
    for row in rows:
        session.expunge(row)
    if values:
        new = insert(ArchiveEntry).values(values)
        changes = {name: new.excluded[name] for name in names if name != "document_id"}
        session.execute(new.on_conflict_do_update(index_elements=["document_id"], set_=changes))


def lock(session: Session, document_id: str) -> ArchiveEntry | None:
    """Lock an entry's hand-over, or return None if it has none."""
    return session.get(ArchiveEntry, document_id, with_for_update=True, execution_options=PLANNED)


def measure_backlog(session: Session) -> dict[str, tuple[int, datetime]]:
    """Return the number of unfiled hand-overs and the oldest `queued_at`, by state."""
    rows = session.execute(
        select(ArchiveEntry.state, func.count(), func.min(ArchiveEntry.queued_at))
        .where(ArchiveEntry.state.in_((*OPEN, "refused")), is_enabled())
        .group_by(ArchiveEntry.state)
    )
    return {state: (count, oldest) for state, count, oldest in rows}
