"""Run CPU-heavy work, such as password hashing, off the event loop, two tasks at a time.

The threads have low priority, so a flood of logins does not delay other work.
"""

from __future__ import annotations

import os
import threading
from collections.abc import Callable
from typing import Any

from services.chassis.messages import Busy

CONCURRENCY = 2
MAX_PENDING = 50
NICENESS = 10

_run: Callable[..., Any] | None = None
_waiting = 0
_slots: Any = None


def use(runner: Callable[..., Any], slots: Any = None) -> None:
    """Set the thread runner and its semaphore; the transport calls this at start-up."""
    global _run, _slots
    _run, _slots = runner, slots


def outside[**P, T](function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T:
    """Call a function off the event loop. Raises Busy if 50 calls are already pending."""
    global _waiting, _slots  # noqa: PLW0603 - counts the queue of this process
    if _slots is None:
        _slots = threading.Semaphore(CONCURRENCY)
    if _waiting >= MAX_PENDING:
        raise Busy(retry_after=2)
    _waiting += 1
    try:
        with _slots:
            if _run is None:
                return function(*args, **kwargs)
            result: T = _run(_at_low_priority, function, *args, **kwargs)
            return result
    finally:
        _waiting -= 1


def _at_low_priority[**P, T](function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T:
    """Call a function at low priority. On Linux, pid 0 affects only the calling thread."""
    os.setpriority(os.PRIO_PROCESS, 0, NICENESS)
    return function(*args, **kwargs)
