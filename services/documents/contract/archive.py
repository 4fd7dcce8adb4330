"""Types of the hand-over of journal entries to the utility's archive."""

from __future__ import annotations

import re
from datetime import date, datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message, OneLine
from services.chassis.norway import Kommunenr

ARCHIVE_NUMBER = re.compile(r"((?:19|20)[0-9]{2}) ?/ ?([0-9]{1,9})(?: ?- ?([0-9]{1,6}))?")
"""A case's number in the archive, optionally with an entry's: `2026/4711-3`."""
ARCHIVE_ROLES = ("archivist", "administrator")
"""The roles that configure the hand-over and resolve its failures."""
ARCHIVE_READERS = (*ARCHIVE_ROLES, "auditor")

HandoverState = Literal["waiting", "sent", "refused", "filed"]
"""`sent` awaits the archive's receipt. `refused` awaits a person."""
HandoverCause = Literal[
    "unavailable",
    "credentials",
    "recipient",
    "too_large",
    "rejected",
    "invalid",
    "not_found",
    "server_error",
    "folder_failed",
    "entry_failed",
    "unreadable_reply",
    "file_missing",
    "withdrawn",
    "end_date_removed",
    "changed_after_manual",
    "no_receipt",
]
MANUAL_CAUSES: tuple[HandoverCause, ...] = ("end_date_removed", "changed_after_manual")
"""Changes that no message can express. A person must make them in the archive."""


_Name = Annotated[str, Field(max_length=200), OneLine]


class MunicipalArchive(Message):
    """Where the cases of one municipality are filed, instead of in the main archive."""

    kommunenr: Kommunenr
    recipient: _Name = ""
    archive_part: _Name = ""
    unit: _Name = ""
    classification_system: _Name = ""
    class_id: _Name = ""


class ArchiveSettingsView(Message):
    """Whether and where a utility's journal entries are filed."""

    since: date | None
    """Entries journalled from this day on are handed over. Null: the hand-over is off."""
    recipient: str
    archive_part: str
    unit: str
    classification_system: str
    class_id: str
    municipalities: list[MunicipalArchive] = []
    transport: Literal["folder", "fiks-io"]
    """Chosen by the server's administrator."""
    version: str


class ArchiveHandover(Message):
    """The state of one journal entry's hand-over."""

    document_id: str
    case_id: str
    case_number: str
    journal_number: int
    title: str
    state: HandoverState
    is_update: bool
    """Whether the archive has the entry, and `state` concerns a later change to it."""
    cause: HandoverCause | None
    detail: str
    """The archive's or the transport's own error text."""
    queued_at: datetime
    archive_number: str
    """The entry's number in the archive, such as `2026/4711-3`. Empty until it is known."""
    filed_at: datetime | None
    filed_by: str
    """The person who filed the entry by hand, if any."""


class HandoverCounts(Message):
    """The number of a utility's entries in each state."""

    waiting: int = 0
    sent: int = 0
    refused: int = 0
    filed: int = 0


class HandoverPage(Message):
    """Entries that were refused, cannot be sent or have had no receipt for a day, oldest first."""

    counts: HandoverCounts
    items: list[ArchiveHandover]
    next: str | None = None


class ArchivedCase(Message):
    """A case that has a number in the archive."""

    case_id: str
    number: str
    type_title: str
    """In bokmål, the journal's language."""
    place: str


class ArchivedCases(Message):
    """The cases with one archive number. Each municipality's archive may have used it."""

    items: list[ArchivedCase]


class CaseArchive(Message):
    """A case's number in the archive, and the hand-over of each queued entry."""

    archive_number: str
    """Such as `2026/4711`. Empty until it is known."""
    items: list[ArchiveHandover]


class Requeued(Message):
    """How many entries were queued to be sent again."""

    count: int
