"""Counts of recent emergency reports per source, so that a flood cannot bury other reports."""

from __future__ import annotations

from collections import OrderedDict, deque
from datetime import datetime

from gateway.emergency.hashing import keyed_hash
from services.chassis import clock

WITHIN_SECONDS = 600.0
MAX_COUNT = 10
MAX_SOURCES = 20_000


class Sources:
    """In-memory report counts per source.

    When full, the least recently active source is evicted.
    """

    def __init__(self) -> None:
        self._sent: OrderedDict[str, deque[float]] = OrderedDict()

    def count(self, source: str) -> int:
        """Count a report; return the source's total for the last ten minutes, up to
        `MAX_COUNT`.
        """
        now = clock.monotonic()
        return sum(now - at < WITHIN_SECONDS for at in self._add(source, now))

    def count_replicated(self, source: str, reported_at: datetime) -> None:
        """Count a report that another gateway accepted, if it is recent."""
        age = max((clock.now() - reported_at).total_seconds(), 0)
        if source and age < WITHIN_SECONDS:
            self._add(source, clock.monotonic() - age)

    def _add(self, source: str, at: float) -> deque[float]:
        sent = self._sent.setdefault(source, deque(maxlen=MAX_COUNT))
        self._sent.move_to_end(source)
        if len(self._sent) > MAX_SOURCES:
            self._sent.popitem(last=False)
        sent.append(at)
        return sent


def source_of(network: str) -> str:
    """Return a pseudonymous identifier for a client's network or phone number."""
    return keyed_hash("emergency-source", network, 16)
