"""Types for listing journal entries across all of a utility's cases."""

from __future__ import annotations

from datetime import date
from typing import Literal

from services.chassis.messages import Message, Refusal
from services.documents.contract.types import DocumentView

JournalView = Literal["today", "week", "period", "ending", "follow_up"]
"""A journal filter: entries from today, since Monday or in a date range (newest first); shieldings
that expire within 30 days (soonest first); or entries awaiting follow-up (oldest first).
"""


class JournalEntry(Message):
    """A journalled document with its case number."""

    case_number: str
    case_title: str = ""
    """The case's type and place, in bokmål."""
    document: DocumentView


class JournalPage(Message):
    """A page of journal entries. `next` is the cursor of the following page."""

    items: list[JournalEntry]
    next: str | None = None


class PublicJournalSettings(Message):
    """Which of a utility's journal entries are published."""

    since: date | None = None
    """The first published day. None if the public journal is off."""
    delay_days: int = 3
    omitted_types: list[str] = []
    """The codes of the case types that are not published."""
    types_without_address: list[str] = []
    """The codes of the case types that are published without the case's address."""
    version: str = ""
    """Send as `seen` to detect a concurrent change."""


class PublicEntry(Message):
    """An incoming or outgoing journal entry, without anything that is shielded."""

    entry_id: str
    journal_year: int
    journal_sequence: int
    journal_number: int
    journal_type: Literal["I", "U"]
    journalled_on: date
    dated_on: date
    case_number: str
    case_title: str
    title: str | None
    """None if the entry is shielded and has no public title."""
    correspondent: str | None
    """None if the name is shielded."""
    legal_basis: str | None
    restriction: str | None


class PublicJournalPage(Message):
    """A page of the public journal for the published days from `since` to `until`."""

    utility: str
    utility_name: str
    since: date
    until: date
    delay_days: int
    items: list[PublicEntry]
    next: str | None = None


class PublicJournalOff(Refusal):
    """The utility does not publish its journal in the portal."""

    kind = "not_found"
