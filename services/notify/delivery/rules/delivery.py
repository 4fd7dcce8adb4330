"""Retry, lease and expiry rules for deliveries.

If a provider's response is lost, the message may or may not have been sent. An emergency is then
sent again, an ordinary SMS is looked up first, and a one-time code is never resent automatically
(its owner requests a new one).
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

Channel = Literal["sms", "email", "call"]
Urgency = Literal["code", "emergency", "ordinary", "bulk"]
"""The urgency of a delivery. Each has its own queue, so bulk mail does not delay receipts."""
State = Literal["waiting", "sending", "sent", "delivered", "failed", "expired"]
Step = Literal["send", "look_up", "expire", "give_up"]

FINAL_STATES: frozenset[str] = frozenset({"delivered", "failed", "expired"})
"""The final states. Only a late callback can still change one to `delivered`."""

LEASE: dict[Channel, timedelta] = {
    "sms": timedelta(seconds=30),
    "call": timedelta(seconds=30),
    "email": timedelta(seconds=90),
}
"""How long a claim lasts, by channel. Longer than all provider timeouts combined."""
EMERGENCY_TIMEOUT = timedelta(seconds=15)
"""How long an emergency waits for a callback before it is sent again."""
LOOK_UP_AFTER = timedelta(minutes=10)
"""How long an ordinary SMS waits for a callback before its status is looked up."""
UNKNOWN_PAUSE: dict[Urgency, timedelta] = {
    "code": timedelta(seconds=30),
    "emergency": EMERGENCY_TIMEOUT,
    "ordinary": timedelta(seconds=60),
    "bulk": timedelta(seconds=60),
}
"""How long to wait for a callback after an attempt whose response was lost."""
DEFAULT_LIFETIME = timedelta(days=3)
"""The default lifetime of a delivery, after which it expires unsent."""
MAX_ATTEMPTS: dict[Urgency, int] = {
    "code": 5,
    "emergency": 12,
    "ordinary": 9,
    "bulk": 9,
}


@dataclass(frozen=True)
class Due:
    """The fields of a due delivery that the retry rules need."""

    urgency: Urgency
    channel: Channel
    state: State
    attempts: int
    expires_at: datetime | None


def next_step(due: Due, now: datetime) -> Step:
    """Return the next step for a due delivery.

    The state `sending` means that the lease expired with an unknown outcome. `sent` means that the
    provider's callback is overdue.
    """
    if due.state == "waiting":
        return _first_or_next_try(due, now)
    if due.urgency == "code":
        return "give_up"
    if due.urgency == "ordinary" and due.channel == "sms":
        return "give_up" if _is_expired(due, now) else "look_up"
    return _first_or_next_try(due, now)


def _first_or_next_try(due: Due, now: datetime) -> Step:
    if _is_expired(due, now):
        return "expire"
    return "give_up" if due.attempts >= MAX_ATTEMPTS[due.urgency] else "send"


def _is_expired(due: Due, now: datetime) -> bool:
    return due.expires_at is not None and due.expires_at <= now


def pause_before_retry(urgency: Urgency, attempts: int) -> timedelta:
    """Return the back-off after an attempt that the provider certainly did not accept.

    25 s, 100 s, 400 s, ... up to seven hours (nine attempts in about a day). One-time codes, which
    expire in minutes, and emergencies are retried within seconds.
    """
    if urgency == "emergency":
        return timedelta(seconds=2)
    if urgency == "code":
        return timedelta(seconds=2 * 2 ** (attempts - 1))
    return timedelta(seconds=25 * 4 ** min(attempts - 1, 5))


def check_after_acceptance(urgency: Urgency, channel: Channel) -> timedelta | None:
    """Return how long to wait for a callback after acceptance, or None if none is awaited."""
    if channel == "email" or urgency == "code":
        return None
    return EMERGENCY_TIMEOUT if urgency == "emergency" else LOOK_UP_AFTER
