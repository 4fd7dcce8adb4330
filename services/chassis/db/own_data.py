"""Pagination of a user's personal data export, limited by entry count and by size."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Select, collate, select
from sqlalchemy.orm import Session

from services.chassis.db import cursors
from services.chassis.db.tables import Audit
from services.chassis.messages import Actor
from services.chassis.messages.own_data import ExportMineRequest, OwnEntries, OwnEntry

MAX_PAGE_BYTES = 256 * 1024
"""Size limit of a page; the entry that reaches it is the page's last."""
NAMED = ("key", "at", "about")
Rows = Select[*tuple[Any, ...]]
"""A SELECT statement with any columns."""


@dataclass(frozen=True)
class Section:
    """One kind of record in the export; `rows` selects `key`, `at`, `about` and any details."""

    what: str
    rows: Callable[[Actor], Rows]

    def after(self, session: Session, actor: Actor, key: str, limit: int) -> Iterator[Any]:
        """Yield the actor's rows with a key greater than `key`, in bytewise key order."""
        own = self.rows(actor).subquery()
        by_key = collate(own.c.key, "C")
        query = select(own).where(by_key > key).order_by(by_key).limit(limit)
        yield from session.execute(query).mappings()


def activity(actor: Actor) -> Rows:
    """Select the audit log entries of the actor's own actions in this portal and utility."""
    return select(
        Audit.id.label("key"),
        Audit.at.label("at"),
        Audit.chain.label("about"),
        Audit.tag.label("tag"),
    ).where(
        Audit.actor["user_id"].astext == actor.user_id,
        Audit.actor["audience"].astext == actor.audience,
        Audit.utility == actor.utility,
    )


ACTIVITY = Section("activity", activity)
"""The audit log section, which every service exports last."""


def page(
    session: Session, actor: Actor, sections: Sequence[Section], request: ExportMineRequest
) -> OwnEntries:
    """Return the next page of the actor's data. Raises InvalidRequest for an invalid cursor."""
    start, key = _position(request.cursor, len(sections))
    items: list[OwnEntry] = []
    weight, last = 0, ""
    for number in range(start, len(sections)):
        section = sections[number]
        wanted = request.limit - len(items) + 1
        for row in section.after(session, actor, key if number == start else "", wanted):
            if len(items) == request.limit or weight >= MAX_PAGE_BYTES:
                return OwnEntries(items=items, next=last)
            entry = _entry(section.what, row)
            items.append(entry)
            weight += len(json.dumps(entry.details, default=str))
            last = cursors.write(str(number), row["key"])
    return OwnEntries(items=items, next=None)


def _position(cursor: str, sections: int) -> tuple[int, str]:
    values = cursors.read(cursor, 2)
    if values is None:
        return 0, ""
    if not values[0].isdecimal() or int(values[0]) >= sections:
        raise cursors.refused()
    return int(values[0]), values[1]


def _entry(what: str, row: Any) -> OwnEntry:
    details = {name: value for name, value in row.items() if name not in NAMED}
    return OwnEntry(what=what, at=row["at"], about=row["about"] or "", details=details)
