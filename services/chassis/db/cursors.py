"""Opaque cursors for keyset pagination, which encode the sort key of a page's last row."""

from __future__ import annotations

import base64
import binascii
import json
from datetime import datetime

from services.chassis.messages import FieldError, InvalidRequest


def write(*place: str | datetime) -> str:
    """Encode the sort key of a page's last row as a cursor."""
    words = [part if isinstance(part, str) else part.isoformat() for part in place]
    return base64.urlsafe_b64encode(json.dumps(words).encode()).decode()


def read(cursor: str, parts: int) -> list[str] | None:
    """Decode a cursor into `parts` strings, or None if it is empty. Raises InvalidRequest."""
    if not cursor:
        return None
    try:
        words = json.loads(base64.urlsafe_b64decode(cursor.encode()))
    except (ValueError, binascii.Error):
        words = None
    if isinstance(words, list) and len(words) == parts and all(isinstance(w, str) for w in words):
        return words
    raise refused()


def read_time(cursor: str) -> tuple[datetime, str] | None:
    """Decode a (timestamp, key) cursor, or return None if it is empty. Raises InvalidRequest."""
    words = read(cursor, 2)
    return (instant(words[0]), words[1]) if words else None


def instant(written: str) -> datetime:
    """Parse the timezone-aware timestamp in a cursor. Raises InvalidRequest."""
    try:
        at = datetime.fromisoformat(written)
    except ValueError:
        raise refused() from None
    if at.tzinfo is None:
        raise refused()
    return at


def refused() -> InvalidRequest:
    """Return the error to raise for an invalid cursor."""
    return InvalidRequest(errors=[FieldError(field="cursor", code="cursor_invalid")])
