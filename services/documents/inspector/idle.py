"""Idle detection for low-priority background work."""

from __future__ import annotations

import os

MAX_IDLE_LOAD = 0.5
"""The load average per CPU above which low-priority work is postponed."""


def machine_is_idle() -> bool:
    """Return whether the load average is low enough for background work."""
    return os.getloadavg()[0] <= MAX_IDLE_LOAD * (os.cpu_count() or 1)
