"""The RPC operation that reads a feed."""

from __future__ import annotations

from typing import NamedTuple

from services.cases.contract.feed_errors import FeedCursorExpired
from services.cases.contract.operations.feed import ReadFeed
from services.cases.contract.types.feed import ChangePage
from services.cases.domain.changes import UTILITY
from services.cases.feed import store
from services.cases.feed.views import change_view
from services.cases.model import Feed
from services.cases.store.access import side_of
from services.chassis.db import cursors
from services.chassis.db.work import Work, autocommit


class Position(NamedTuple):
    """The last item that a client has read. The id reveals a cursor from another history."""

    sequence: int
    id: str

    @property
    def cursor(self) -> str:
        """The position as an opaque string."""
        return cursors.write(str(self.sequence), self.id)


START = Position(0, "")


@autocommit
def read_feed(request: ReadFeed, work: Work) -> ChangePage:
    """Return the next changes for the caller's firm, or for the utility.

    Raises InvalidRequest for a malformed cursor, FeedCursorExpired.
    """
    side = side_of(work.actor)
    key = (work.actor.utility, work.actor.firm_id if side == "firm" else UTILITY)
    given = _read_cursor(request.cursor)
    # Items first: a purge between the two queries then gives an error instead of a gap.
    items = store.list_from(work.session, key, (given or START).sequence, request.limit + 2)
    feed = work.session.get(Feed, key)
    purged = Position(feed.purged, feed.purged_id) if feed else START
    if given and items and given == (items[0].sequence, items[0].id):
        items = items[1:]
    elif given and given != purged:
        raise FeedCursorExpired
    page = items[: request.limit]
    reached = Position(page[-1].sequence, page[-1].id) if page else given or purged
    return ChangePage(
        items=[change_view(item) for item in page],
        next=reached.cursor,
        has_more=len(items) > len(page),
        latest=(Position(feed.last, feed.last_id) if feed else START).cursor,
    )


def _read_cursor(cursor: str) -> Position | None:
    parts = cursors.read(cursor, 2)
    return Position(cursors.number(parts[0]), parts[1]) if parts else None
