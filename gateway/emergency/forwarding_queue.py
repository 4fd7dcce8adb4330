"""The priority queue of emergency reports waiting to be forwarded to notify."""

from __future__ import annotations

import heapq
from collections import Counter
from datetime import datetime

TRIES_IN_A_ROW = 3


class ForwardingQueue:
    """A queue in which sources with the fewest reports go first, so that a flood delays no
    others.
    """

    def __init__(self) -> None:
        self._known: dict[str, tuple[int, datetime, str]] = {}
        """Sort keys by reference, including reports that are being forwarded or are deferred."""
        self._order: list[tuple[int, datetime, str]] = []
        self._failures: Counter[str] = Counter()

    def __len__(self) -> int:
        return len(self._known)

    def __contains__(self, reference: str) -> bool:
        return reference in self._known

    @property
    def oldest(self) -> datetime | None:
        """The time of the oldest waiting report."""
        return min((reported_at for _, reported_at, _ in self._known.values()), default=None)

    @property
    def has_next(self) -> bool:
        """Whether a report is ready to be forwarded."""
        return bool(self._order)

    def add(self, reference: str, source_count: int, reported_at: datetime) -> None:
        """Queue a report. A report that is already queued retains its position."""
        if reference not in self._known:
            self._known[reference] = (source_count, reported_at, reference)
            heapq.heappush(self._order, self._known[reference])

    def next(self) -> str | None:
        """Pop the next reference to forward. The caller must then call `done` or `failed`."""
        return heapq.heappop(self._order)[2] if self._order else None

    def done(self, reference: str) -> None:
        """Remove a report from the queue once the notify service has received it."""
        self._known.pop(reference, None)
        self._failures.pop(reference, None)

    def failed(self, reference: str) -> None:
        """Requeue a report after a failure.

        Every third failure defers it, so that others proceed.
        """
        self._failures[reference] += 1
        if self._failures[reference] % TRIES_IN_A_ROW:
            heapq.heappush(self._order, self._known[reference])

    def retry_deferred(self) -> None:
        """Requeue the reports that were deferred after repeated failures."""
        for reference, failures in self._failures.items():
            if failures and not failures % TRIES_IN_A_ROW:
                self._failures[reference] = 0
                heapq.heappush(self._order, self._known[reference])
