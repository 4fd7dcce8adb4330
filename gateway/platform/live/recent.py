"""The service events of the last minutes, for streams that open after their page or reconnect."""

from __future__ import annotations

from collections import deque
from typing import NamedTuple

from gateway.platform.live.topics import CaseAudience
from services.chassis import clock
from services.chassis.messages import Envelope

RETAINED_SECONDS = 300.0
MAX_RETAINED = 2000


class Received(NamedTuple):
    """An event, its monotonic time of arrival, and who could see its case before it."""

    at: float
    envelope: Envelope
    audience_before: CaseAudience | None


class RecentEvents:
    """A bounded buffer that knows from which time it is complete."""

    def __init__(self) -> None:
        self._events: deque[Received] = deque()
        self._complete_since = clock.monotonic()

    def add(self, event: Received) -> None:
        """Append an event, and evict the oldest ones."""
        events = self._events
        events.append(event)
        while len(events) > MAX_RETAINED or events[0].at < event.at - RETAINED_SECONDS:
            self._complete_since = events.popleft().at

    def restart(self) -> None:
        """Record that events before now may have been lost."""
        self._events.clear()
        self._complete_since = clock.monotonic()

    def last(self, seconds: float) -> list[Received] | None:
        """Return the events of the last `seconds`, or None if some may be missing."""
        since = clock.monotonic() - seconds
        if since <= self._complete_since:
            return None
        return [event for event in self._events if event.at >= since]
