"""The time of this process's last RPC call, so that background work can yield to callers."""

from __future__ import annotations

from services.chassis import clock

_last_call_at = float("-inf")


def note_call() -> None:
    """Record that an RPC call has arrived."""
    global _last_call_at  # noqa: PLW0603 - one value per process
    _last_call_at = clock.monotonic()


def seconds_since_call() -> float:
    """Return the seconds since the last RPC call, or infinity if there has been none."""
    return clock.monotonic() - _last_call_at
