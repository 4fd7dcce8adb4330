"""The `id` of a server-sent event: the time up to which the client has been sent everything.

A time, unlike a counter, means the same at every gateway, so a client may reconnect to any of them.
"""

from __future__ import annotations

from services.chassis import clock

MAX_DIGITS = 15


def id_at(seconds_ago: float = 0) -> str:
    """Return the id for a moment, in milliseconds since 1970."""
    return str(int((clock.now().timestamp() - seconds_ago) * 1000))


def age_of(event_id: str) -> float | None:
    """Return the seconds since an id, which are negative for a future one; None if malformed."""
    if not (event_id.isascii() and event_id.isdigit() and len(event_id) <= MAX_DIGITS):
        return None
    return clock.now().timestamp() - int(event_id) / 1000
