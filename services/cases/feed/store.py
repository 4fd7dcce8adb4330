"""Queries that extend, read and purge the feeds."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta

from sqlalchemy import delete, select, tuple_
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.model import Feed, FeedItem, PendingChange
from services.chassis.db import restores

RETENTION = timedelta(days=35)
BATCH_SIZE = 200
PURGE_BATCH_SIZE = 2000
FeedKey = tuple[str, str]
"""A utility and a reader."""


def take_pending(session: Session) -> list[PendingChange]:
    """Delete and return the oldest committed changes, in the order in which they were written."""
    oldest = select(PendingChange.serial).order_by(PendingChange.serial).limit(BATCH_SIZE)
    serials = session.scalars(oldest).all()
    if not serials:
        return []
    taken = delete(PendingChange).where(PendingChange.serial.in_(serials)).returning(PendingChange)
    return sorted(session.scalars(taken), key=lambda change: change.serial)


def lock_feeds(session: Session, keys: Collection[FeedKey]) -> dict[FeedKey, Feed]:
    """Lock and return the given feeds, creating those that do not exist."""
    if not keys:
        return {}
    utilities = {utility for utility, _ in keys}
    starts = {utility: restores.floor(session, series(utility)) for utility in utilities}
    rows = [
        {"utility": utility, "reader": reader, "last_id": "", "purged_id": ""}
        | dict.fromkeys(("last", "purged"), starts[utility])
        for utility, reader in sorted(keys)
    ]
    session.execute(insert(Feed).values(rows).on_conflict_do_nothing())
    found = session.scalars(
        select(Feed)
        .where(tuple_(Feed.utility, Feed.reader).in_(list(keys)))
        .order_by(Feed.utility, Feed.reader)
        .with_for_update()
    )
    return {(feed.utility, feed.reader): feed for feed in found}


def series(utility: str) -> str:
    return f"feed:{utility}"


def list_from(session: Session, key: FeedKey, sequence: int, limit: int) -> Sequence[FeedItem]:
    """Return a feed's items, starting with the one at `sequence`."""
    utility, reader = key
    return session.scalars(
        select(FeedItem)
        .where(FeedItem.utility == utility, FeedItem.reader == reader)
        .where(FeedItem.sequence >= sequence)
        .order_by(FeedItem.sequence)
        .limit(limit)
    ).all()


def purge(session: Session, now: datetime) -> int:
    """Delete a batch of items older than `RETENTION`, always from the start of a feed."""
    old = session.scalars(
        select(FeedItem)
        .where(FeedItem.added_at < now - RETENTION)
        .order_by(FeedItem.added_at, FeedItem.sequence)
        .limit(PURGE_BATCH_SIZE)
    ).all()
    newest = {(item.utility, item.reader): item for item in sorted(old, key=_sequence_of)}
    for key, feed in lock_feeds(session, newest).items():
        feed.purged, feed.purged_id = newest[key].sequence, newest[key].id
        own = (FeedItem.utility == feed.utility, FeedItem.reader == feed.reader)
        session.execute(delete(FeedItem).where(*own, FeedItem.sequence <= feed.purged))
    return len(old)


def _sequence_of(item: FeedItem) -> int:
    return item.sequence
