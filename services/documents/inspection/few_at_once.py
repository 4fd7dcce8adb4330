"""Concurrency limit for files that are parsed during a request."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager

from services.chassis.messages import Busy
from services.documents.inspection.isolation import keep_secrets_from_readers

AT_ONCE = threading.BoundedSemaphore(2)
"""The slots for concurrent parsing. Each file takes a process and up to five CPU seconds."""
LONGEST_WAIT_SECONDS = 10


@contextmanager
def few_at_once() -> Iterator[None]:
    """Hold one of the parsing slots. Raises Busy if none becomes free in time."""
    if not AT_ONCE.acquire(timeout=LONGEST_WAIT_SECONDS):
        raise Busy(retry_after=3)
    keep_secrets_from_readers()
    try:
        yield
    finally:
        AT_ONCE.release()
