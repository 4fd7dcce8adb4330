"""Spread ordinary SMS over time.

Twilio queues a number's messages in the order received, for up to ten hours, and has no priority.
Holding ordinary SMS here keeps that queue short for emergencies and login codes.
"""

from __future__ import annotations

from datetime import datetime, timedelta

BURST = 5
"""SMS that may leave at once after a quiet period."""
LATEST = timedelta(minutes=1)
"""How late a delivery may use its slot.

After that it gets a new one, so a backlog is not sent at once.
"""


class TextPace:
    """A per-process rate limiter that allots `a_minute` send times per minute; 0 means no limit."""

    def __init__(self, a_minute: int) -> None:
        self._interval = timedelta(minutes=1) / a_minute if a_minute else timedelta(0)
        self._next: datetime | None = None
        self._slots: dict[str, datetime] = {}

    def slot(self, delivery_id: str, now: datetime) -> datetime | None:
        """Return the time that is reserved for the delivery, or None if it may be sent now."""
        reserved = self._slots.pop(delivery_id, None)
        if not self._interval or (reserved and now - reserved <= LATEST):
            return None
        if self._next is None or self._next < now - LATEST:
            self._slots.clear()  # any remaining slots belong to cancelled deliveries
        start = max(self._next or now, now)
        self._next = start + self._interval
        slot = start - (BURST - 1) * self._interval
        if slot <= now:
            return None
        self._slots[delivery_id] = slot
        return slot
