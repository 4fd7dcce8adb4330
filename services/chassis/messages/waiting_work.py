"""What waits for a member of staff. Each service reports its own kinds of work."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages.wire import Message

MAX_COUNT = 100
"""Most counts stop here, to bound their cost."""
MAX_ITEMS = 5


class WorkItem(Message):
    """A case, order or incident."""

    key: str
    """The id in the address of its page."""
    number: str
    title: dict[str, str] = {}
    """The kind of case or order, by language."""
    place: str
    at: datetime | None
    """A case's deadline, an order's start, or when an incident was reported."""
    state: str = ""
    severity: int | None = None
    """With `state`, only for an incident."""


class WaitingWork(Message):
    """The work of the caller's roles, by kind. A kind that no role of theirs does is left out."""

    counts: dict[str, int] = {}
    items: dict[str, list[WorkItem]] = {}
    """The most urgent items, for the kinds whose items the start page names."""
