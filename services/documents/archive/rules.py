"""Timing of the hand-over, and the format of the archive's numbers."""

from __future__ import annotations

from datetime import timedelta
from typing import NamedTuple

from services.documents.contract.archive import ARCHIVE_NUMBER

OVERDUE_AFTER = timedelta(days=1)
"""How long an entry may be without a receipt before the desk lists it."""
MAX_SERVER_ERRORS = 5
"""The number of attempts after which the archive's server error counts as a refusal."""
RECEIPT_WAITS = (timedelta(hours=1), timedelta(days=3), timedelta(days=7))
"""The wait for an answer to each copy of a message. After the last, a person takes over.

KS asks senders to limit their attempts: Fiks IO queues every copy, with its file, for seven days.
"""
ACKNOWLEDGED_WAIT = timedelta(days=1)
"""How long to wait for the receipt after the archive has acknowledged a message."""
EARLY_REPLY_RETENTION = timedelta(days=1)
MIN_BYTES_PER_SECOND = 512 * 1024


class ArchiveNumber(NamedTuple):
    """A case's number in the archive, optionally with an entry's number within the case."""

    year: int
    sequence: int
    entry: int | None = None

    def __str__(self) -> str:
        case = f"{self.year}/{self.sequence}"
        return case if self.entry is None else f"{case}-{self.entry}"


def parse_number(text: str) -> ArchiveNumber | None:
    """Parse `2026/4711` or `2026/4711-3`. Return None for anything else."""
    found = ARCHIVE_NUMBER.fullmatch(text)
    if found is None:
        return None
    return ArchiveNumber(int(found[1]), int(found[2]), int(found[3]) if found[3] else None)


def lease(size: int) -> timedelta:
    """Return how long a worker has to send a file of `size` bytes before another may."""
    return timedelta(seconds=60 + size // MIN_BYTES_PER_SECOND)


def retry_pause(attempts: int) -> timedelta:
    """Return the pause after a temporary failure: 10 seconds, doubling up to 15 minutes."""
    return timedelta(seconds=min(10 << min(max(attempts - 1, 0), 10), 15 * 60))


def receipt_wait(copies: int) -> timedelta:
    """Return how long to wait for an answer once so many copies have been delivered."""
    return RECEIPT_WAITS[:copies][-1]
