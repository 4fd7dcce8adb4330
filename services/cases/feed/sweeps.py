"""Periodic tasks that number committed changes and purge old ones."""

from __future__ import annotations

from collections import defaultdict

from services.cases.contract.events.feed import FeedExtended
from services.cases.contract.types.feed import Change
from services.cases.feed import store
from services.cases.feed.views import change_view
from services.cases.model import Feed, FeedItem, PendingChange
from services.chassis.db.work import Work


def extend_feeds(work: Work) -> int:
    """Move a batch of committed changes into their readers' feeds, and publish them for webhooks.

    Numbering after the commit keeps a shared counter out of the users' transactions, and a slow
    transaction cannot add an item behind a cursor that a client already holds.
    """
    pending = store.take_pending(work.session)
    keys = {(change.utility, reader) for change in pending for reader in change.readers}
    feeds = store.lock_feeds(work.session, keys)
    added: defaultdict[str, dict[str, list[Change]]] = defaultdict(dict)
    for change in pending:
        for reader in change.readers:
            item = _next_item(work, feeds[change.utility, reader], change)
            work.append(item)
            added[change.utility].setdefault(reader, []).append(change_view(item))
    for utility, changes in added.items():
        work.emit(FeedExtended(utility=utility, changes=changes), utility=utility)
    return len(pending)


def purge_feeds(work: Work) -> int:
    """Delete a batch of items that have passed the retention period."""
    return store.purge(work.session, work.now)


def _next_item(work: Work, feed: Feed, change: PendingChange) -> FeedItem:
    feed.last, feed.last_id = feed.last + 1, change.id
    return FeedItem(
        utility=feed.utility,
        reader=feed.reader,
        sequence=feed.last,
        added_at=work.now,
        id=change.id,
        type=change.type,
        at=change.at,
        subject_id=change.subject_id,
        case_number=change.case_number,
        case_type=change.case_type,
        revision=change.revision,
        status=change.status,
        own_reference=change.own_reference if feed.reader == change.applicant else "",
        order_id=change.order_id,
        has_as_built=change.has_as_built,
    )
