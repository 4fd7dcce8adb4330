"""Scripted faults."""

from __future__ import annotations

import threading
from collections import defaultdict, deque

STATUSES = ("400", "401", "403", "404", "413", "429", "500", "502", "503")
MODES = {
    "token": STATUSES,
    "catalogue": (*STATUSES, "inactive", "invalid-key"),
    "send": (*STATUSES, "answer-lost"),
    "download": STATUSES,
    "login": ("dropped",),
    "archive": (
        *("ugyldigforespoersel", "serverfeil", "ikkefunnet", "mappeFeilet", "registreringFeilet"),
        *("tidsavbrudd", "undeliverable", "reply-lost", "receipt-lost"),
        *("duplicate-reply", "large-reply", "tampered-reply"),
    ),
}
"""The faults of each target. README.md describes them."""


class Faults:
    """A queue of faults per target. Each request or message takes the next one."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._waiting: defaultdict[str, deque[str]] = defaultdict(deque)

    def add(self, target: str, mode: str, count: int = 1) -> None:
        """Queue a fault for the target's next `count` uses. Raises ValueError if it is unknown."""
        if mode not in MODES.get(target, ()):
            raise ValueError(f"{target} has no fault {mode}")
        with self._lock:
            self._waiting[target] += [mode] * count

    def take(self, target: str) -> str:
        """Return the target's next fault, or an empty string."""
        with self._lock:
            return self._waiting[target].popleft() if self._waiting[target] else ""

    def clear(self) -> None:
        """Remove all waiting faults."""
        with self._lock:
            self._waiting.clear()
