"""Pagination that loses no row of a list whose sort key can change (decision 58).

A complete reading has two passes. The first is in list order. The second returns the rows that have
been written since the reading began, by id. A row is either unchanged until the first pass reaches
it, or is in the second.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from datetime import UTC, date, datetime
from typing import Any

from sqlalchemy import (
    BigInteger,
    ColumnElement,
    DateTime,
    Select,
    bindparam,
    literal,
    literal_column,
    text,
    tuple_,
)
from sqlalchemy.orm import DeclarativeBase, Session

from services.chassis import clock
from services.chassis.db import cursors
from services.chassis.messages.paging import COMPLETE, MovingList

type Page = tuple[Sequence[tuple[Any, ...]], str | None]
"""Rows with the columns of the list's query, and the next cursor."""
type Rows = Select[*tuple[Any, ...]]

BEGAN_AT = bindparam("began_at", type_=DateTime(timezone=True))
"""When the reading began, for narrowing the second pass by an index."""
_CURSOR = re.compile(rf"{COMPLETE}([0-9]{{1,18}})\.([0-9]{{1,10}})\.([01])\.(.*)")
"""The horizon, the start time in seconds, the pass, and the place within that pass."""
_HORIZON = text("""
SELECT coalesce(
    (SELECT min(running::text::bigint) FROM pg_snapshot_xip(pg_current_snapshot()) AS running
     WHERE running::xid IN (
        SELECT backend_xid FROM pg_stat_activity WHERE datname = current_database())),
    pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
""")
"""The id of the oldest transaction whose changes to this database may not be visible yet."""


def written(model: type[DeclarativeBase]) -> ColumnElement[bool]:
    """Match the rows that have been written since the reading began, and rarely just before."""
    writer = literal_column(f'"{model.__tablename__}".xmin::text::bigint', BigInteger)
    since = writer - bindparam("horizon", type_=BigInteger)
    return since.bitwise_and(2**32 - 1) < 2**31  # a row stores 32 bits of the id, which wrap


def page(
    session: Session,
    wanted: MovingList,
    listed: Rows,
    *,
    by: Any,
    ids: Sequence[Any],
    moved: ColumnElement[bool],
    limit: int,
    descending: bool = False,
) -> Page:
    """Return a page of `listed`, sorted by `by` and then `ids`. Raises InvalidRequest.

    `by` is never null, `ids` identify a row for good, and `moved` uses `written` to match every
    row whose `by` may have changed.
    """
    return in_two_passes(
        session,
        wanted,
        lambda cursor: _keyset(session, listed, (by, *ids), cursor, limit, descending=descending),
        lambda: listed.where(moved),
        ids=ids,
        limit=limit,
    )


def in_two_passes(
    session: Session,
    wanted: MovingList,
    in_order: Callable[[str], Page],
    moved: Callable[[], Rows],
    *,
    ids: Sequence[Any],
    limit: int,
) -> Page:
    """Like `page`, for a list that has its own query for the page after a cursor."""
    if not wanted.cursor.startswith(COMPLETE):
        return in_order(wanted.cursor)
    horizon, began, second_pass, place = _position(session, wanted)

    def cursor_to(in_pass: int, following: str | None) -> str | None:
        return None if following is None else f"{COMPLETE}{horizon}.{began}.{in_pass}.{following}"

    def changed() -> Rows:
        return moved().params(horizon=horizon, began_at=datetime.fromtimestamp(began, UTC))

    if second_pass:
        rows, following = _keyset(session, changed(), ids, place, limit)
        return rows, cursor_to(1, following)
    rows, following = in_order(place)
    if following is None and not wanted.is_first_page:
        has_moved = session.execute(changed().limit(1)).first() is not None
        return rows, cursor_to(1, "" if has_moved else None)
    return rows, cursor_to(0, following)


def _position(session: Session, wanted: MovingList) -> tuple[int, int, bool, str]:
    if wanted.is_first_page:
        return session.scalars(_HORIZON).one(), int(clock.now().timestamp()), False, ""
    if not (found := _CURSOR.fullmatch(wanted.cursor)):
        raise cursors.refused()
    return int(found[1]), int(found[2]), found[3] == "1", found[4]


def _keyset(
    session: Session,
    listed: Rows,
    key: Sequence[Any],
    cursor: str,
    limit: int,
    *,
    descending: bool = False,
) -> Page:
    if after := cursors.read(cursor, len(key)):
        last = tuple_(*map(_parsed, key, after, strict=True))
        listed = listed.where(tuple_(*key) < last if descending else tuple_(*key) > last)
    order = [each.desc() if descending else each for each in key]
    keyed = listed.add_columns(*(each.label(None) for each in key)).order_by(*order)
    found = session.execute(keyed.limit(limit + 1)).all()
    rows, following = cursors.paginate(
        found, limit, lambda row: cursors.write(*map(str, row[-len(key) :]))
    )
    return [tuple(row[: -len(key)]) for row in rows], following


def _parsed(column: Any, value: str) -> ColumnElement[Any]:
    parsers: dict[type, Callable[[str], object]] = {
        datetime: cursors.instant,
        date: cursors.day,
        int: cursors.number,
        str: str,
    }
    kind = column.type.python_type
    return literal(parsers[kind](value), BigInteger if kind is int else column.type)
