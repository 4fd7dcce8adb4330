"""Spread ordinary SMS over time.

Twilio queues a number's messages in the order received, for up to ten hours, and has no priority.
Holding ordinary SMS here keeps that queue short for emergencies and login codes.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from services.notify.delivery.rules.text_length import parts

SEGMENTS = 3
"""The segments that one slot is for. Providers limit segments, and an alert has about three."""
BURST = 5
"""SMS that may leave at once after a quiet period."""
LATEST = timedelta(minutes=1)
"""How late a delivery may use its slot.

After that it gets a new one, so a backlog is not sent at once.
"""


@dataclass(frozen=True)
class TextPace:
    """A rate of `a_minute` send times (slots) per minute; 0 means no limit."""

    a_minute: int

    @staticmethod
    def weight_of(text: str) -> float:
        """Return the number of slots that an SMS takes."""
        return max(1, parts(text) / SEGMENTS)

    def slot_after(self, last: datetime | None, now: datetime, text: str) -> datetime:
        """Return the slot that follows the last one reserved. A slot in the past is due now."""
        interval = timedelta(minutes=1) / self.a_minute
        earliest = now - (BURST - 1) * interval
        return max(last + interval * self.weight_of(text), earliest) if last else earliest
