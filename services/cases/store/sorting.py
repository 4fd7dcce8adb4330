"""Sort orders and keyset cursors of case lists. A leading `-` in a sort's name means descending."""

from __future__ import annotations

from datetime import datetime, timedelta
from functools import cache
from typing import Any, get_args

from sqlalchemy import ColumnElement, Text, and_, bindparam, case, func, tuple_, type_coerce
from sqlalchemy.dialects.postgresql import JSONB

from services.cases.contract.types.enums import Status
from services.cases.model import Case
from services.cases.store.access import OPEN_TITLE
from services.chassis.db import cursors
from services.chassis.db.moving_lists import BEGAN_AT, written

_KEY_LENGTH = 40
"""Characters of a text that decide its order; the limit keeps cursors short."""


def _text(value: Any) -> ColumnElement[str]:
    return func.left(func.coalesce(value, ""), _KEY_LENGTH, type_=Text)


QUEUE_DEADLINE = func.least(Case.due_order, Case.deemed_at, type_=Case.due_order.type)
"""What `due` means for staff, who must also act before an application counts as granted."""
_INSTANTS: dict[str, Any] = {
    "updated": Case.updated_at,
    "due": Case.due_order,
    "queue_due": QUEUE_DEADLINE,
    "submitted": Case.sent_order,
}
_TEXTS: dict[str, Any] = {
    "type": _text(Case.type_title["nb"].astext),
    "title": _text(OPEN_TITLE),
    "place": _text(Case.place),
    "firm": _text(func.coalesce(type_coerce(Case.addressee, JSONB)["name"].astext, Case.firm_name)),
    "status": case(
        {status: f"{place:02d}" for place, status in enumerate(get_args(Status))}, value=Case.status
    ),
    "caseworker": _text(Case.caseworker_name),
    "zone": _text(Case.zone),
}
"""Orders without an index: PostgreSQL reads every case that matches the filters."""
_KEYS = _INSTANTS | _TEXTS


def key(sort: str) -> Any:
    """Return the SQL expression that a list is sorted by. It is never null."""
    return _KEYS[sort.removeprefix("-")]


def is_descending(sort: str) -> bool:
    """Return whether the highest value comes first."""
    return sort.startswith("-")


def order(sort: str, value: Any, case_id: Any) -> tuple[ColumnElement[Any], ...]:
    """Return the ORDER BY clauses for a sort key and the id that breaks ties."""
    return (value.desc(), case_id.desc()) if is_descending(sort) else (value.asc(), case_id.asc())


def cursor_after(sort: str, value: str | datetime, case_id: str) -> str:
    """Return the cursor of the page that follows the given row."""
    return cursors.write(sort, value, case_id)


@cache
def after_cursor(sort: str) -> ColumnElement[bool]:
    """Return the condition for the rows after the position that `cursor_values` gives."""
    here = tuple_(key(sort), Case.id)
    last = tuple_(bindparam("last_key", type_=key(sort).type), bindparam("last_id", type_=Text))
    return here < last if is_descending(sort) else here > last


def cursor_values(sort: str, cursor: str) -> dict[str, Any]:
    """Return the bind parameters of `after_cursor`, or none if the cursor is empty.

    Raises InvalidRequest if the cursor is malformed or belongs to another sort order.
    """
    position = cursors.read(cursor, 3)
    if position is None:
        return {}
    cursor_sort, value, case_id = position
    if cursor_sort != sort:
        raise cursors.refused()
    is_instant = sort.removeprefix("-") in _INSTANTS
    return {"last_key": cursors.instant(value) if is_instant else value, "last_id": case_id}


def moved(sort: str) -> ColumnElement[bool]:
    """Match the cases that may have changed places since a reading began."""
    if key(sort) is Case.updated_at:  # its index spares a scan; no transaction lasts an hour
        return and_(written(Case), Case.updated_at >= BEGAN_AT - timedelta(hours=1))
    return written(Case)
