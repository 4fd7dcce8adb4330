"""Generation of time-ordered ids and random secrets."""

from __future__ import annotations

import hashlib
import re
import secrets
from datetime import UTC, datetime, timedelta
from threading import Lock

from services.chassis import clock

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_MICROSECOND = timedelta(microseconds=1)


class _Ticks:
    """A strictly increasing per-process clock, in ticks of 1/4096 ms since 1970."""

    def __init__(self) -> None:
        self._lock = Lock()
        self._last = 0

    def next(self) -> int:
        milliseconds, rest = divmod((clock.now() - _EPOCH) // _MICROSECOND, 1000)
        present = (milliseconds << 12) | (rest * 4096 // 1000)
        with self._lock:
            self._last = max(present, self._last + 1)
            return self._last


_ticks = _Ticks()


def new_id() -> str:
    """Return an opaque id of 32 lower-case hex digits; ids from one process sort by creation.

    It is a UUID version 7 (RFC 9562, 6.2, method 3: sub-millisecond precision) with 62 random bits,
    so ids from different processes do not collide and sort by age within clock skew.
    """
    ticks = _ticks.next()
    value = (ticks >> 12) << 80 | 0x7 << 76 | (ticks & 0xFFF) << 64
    value |= 0b10 << 62 | secrets.randbits(62)
    return f"{value:032x}"


def secret(bytes: int = 32) -> str:
    """Return a URL-safe secret made from `bytes` random bytes.

    Raises ValueError below 16 bytes (128 bits), the minimum for a session or link token.
    """
    if bytes < 16:
        raise ValueError("a secret must have at least 16 bytes")
    return secrets.token_urlsafe(bytes)


def derived_id(*parts: object) -> str:
    """Return an id that follows from the parts, so that work that is done again gets the same."""
    return hashlib.sha256("\0".join(map(str, parts)).encode()).hexdigest()[:32]


def created_at(id: str) -> datetime | None:
    """Return when `new_id` made an id, or None for any other text."""
    is_new_id = re.fullmatch("0[0-9a-f]{11}7[0-9a-f]{19}", id)
    return _EPOCH + timedelta(milliseconds=int(id[:12], 16)) if is_new_id else None
