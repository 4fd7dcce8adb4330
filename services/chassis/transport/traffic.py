"""When this process last took a call, for background work that gives way to callers."""

from __future__ import annotations

from services.chassis import clock

_last_call_at = float("-inf")


def note_call() -> None:
    """A call has come."""
    global _last_call_at  # noqa: PLW0603 - one a process
    _last_call_at = clock.monotonic()


def seconds_since_call() -> float:
    """Infinite before the first."""
    return clock.monotonic() - _last_call_at
