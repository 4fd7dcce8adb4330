"""Types for listing journal entries across all of a utility's cases."""

from __future__ import annotations

from typing import Literal

from services.chassis.messages import Message
from services.documents.contract.types import DocumentView

JournalView = Literal["today", "week", "period", "ending", "follow_up"]
"""A journal filter: entries from today, since Monday or in a date range (newest first); shieldings
that expire within 30 days (soonest first); or entries awaiting follow-up (oldest first).
"""


class JournalEntry(Message):
    """A journalled document with its case number."""

    case_number: str
    document: DocumentView


class JournalPage(Message):
    """A page of journal entries. `next` is the cursor of the following page."""

    items: list[JournalEntry]
    next: str | None = None
