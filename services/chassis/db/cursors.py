"""Opaque cursors for keyset pagination, which encode the sort key of a page's last row."""

from __future__ import annotations

import base64
import binascii
import json
from collections.abc import Callable, Sequence
from datetime import date, datetime

from services.chassis.messages import FieldError, InvalidRequest

MAX_DIGITS = 18


def paginate[Row](
    rows: Sequence[Row], limit: int, cursor_of: Callable[[Row], str]
) -> tuple[Sequence[Row], str | None]:
    """Split the result of a query for `limit + 1` rows into a page and the next cursor, if any."""
    return rows[:limit], cursor_of(rows[limit - 1]) if len(rows) > limit else None


def write(*sort_key: str | datetime) -> str:
    """Encode the sort key of a page's last row as a cursor."""
    values = [part if isinstance(part, str) else part.isoformat() for part in sort_key]
    return base64.urlsafe_b64encode(json.dumps(values).encode()).decode()


def read(cursor: str, parts: int) -> list[str] | None:
    """Decode a cursor into `parts` strings, or None if it is empty. Raises InvalidRequest."""
    if not cursor:
        return None
    try:
        values = json.loads(base64.urlsafe_b64decode(cursor.encode()))
    except ValueError, binascii.Error:
        values = None
    if (
        isinstance(values, list)
        and len(values) == parts
        and all(isinstance(v, str) and _is_storable(v) for v in values)
    ):
        return values
    raise refused()


def _is_storable(text: str) -> bool:
    """Return whether PostgreSQL accepts the text; JSON can also carry NUL and lone surrogates."""
    return not any(each == "\0" or "\ud800" <= each <= "\udfff" for each in text)


def read_time(cursor: str) -> tuple[datetime, str] | None:
    """Decode a (timestamp, key) cursor, or return None if it is empty. Raises InvalidRequest."""
    values = read(cursor, 2)
    return (instant(values[0]), values[1]) if values else None


def instant(written: str) -> datetime:
    """Parse the timezone-aware timestamp in a cursor. Raises InvalidRequest."""
    try:
        at = datetime.fromisoformat(written)
    except ValueError:
        raise refused() from None
    if at.tzinfo is None:
        raise refused()
    return at


def day(written: str) -> date:
    """Parse the date in a cursor. Raises InvalidRequest."""
    try:
        return date.fromisoformat(written)
    except ValueError:
        raise refused() from None


def refused() -> InvalidRequest:
    """Return the error to raise for an invalid cursor."""
    return InvalidRequest(errors=[FieldError(field="cursor", code="cursor_invalid")])


def number(written: str) -> int:
    """Parse a whole number in a cursor, which must fit a bigint. Raises InvalidRequest."""
    if not (written.isascii() and written.isdigit() and len(written) <= MAX_DIGITS):
        raise refused()
    return int(written)
