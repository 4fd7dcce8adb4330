"""Messages for a user's personal data export; each service's contract subclasses the request."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from pydantic import Field

from services.chassis.messages.access import firm, staff
from services.chassis.messages.wire import Message, Query


class OwnEntry(Message):
    """One record stored about a person, such as a message, an upload or a code sent to them."""

    what: str
    """A stable identifier for the kind of record."""
    at: datetime | None
    about: str
    """The case number or other object that the record belongs to; empty if there is none."""
    details: dict[str, Any]
    """The record's values, under their database column names."""


class OwnEntries(Message):
    """A page of personal data records, grouped by kind and oldest first."""

    items: list[OwnEntry]
    next: str | None


class ExportMineRequest(Query[OwnEntries]):
    """Export the data that a service stores about the caller, for their portal and utility.

    A page has `limit` entries, or fewer if the entries are large.
    """

    access = firm() | staff()

    cursor: str = Field(default="", max_length=400)
    limit: int = Field(default=100, ge=1, le=200)
