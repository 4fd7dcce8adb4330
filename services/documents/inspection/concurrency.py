"""Concurrency limit for files that are parsed during a request."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager

from services.chassis.messages import Busy
from services.documents.inspection.isolation import protect_process_memory

SLOTS = threading.BoundedSemaphore(2)
"""The slots for concurrent parsing. Each file takes a process and up to five CPU seconds."""
MAX_WAIT_SECONDS = 10


@contextmanager
def parsing_slot() -> Iterator[None]:
    """Hold one of the parsing slots. Raises Busy if none becomes free in time."""
    if not SLOTS.acquire(timeout=MAX_WAIT_SECONDS):
        raise Busy(retry_after=3)
    protect_process_memory()
    try:
        yield
    finally:
        SLOTS.release()
