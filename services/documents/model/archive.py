"""Models of the hand-over to the archive. Rows are deleted with their case, by `case_id`."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from sqlalchemy import Index, text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.documents.contract.archive import HandoverCause, HandoverState
from services.documents.model.base import Base


class ArchiveSettings(Base):
    """A utility's hand-over settings. Without a row, the hand-over is off."""

    __tablename__ = "archive_settings"

    utility: Mapped[str] = mapped_column(primary_key=True)
    since: Mapped[date | None]
    recipient: Mapped[str]
    archive_part: Mapped[str]
    unit: Mapped[str]
    classification_system: Mapped[str]
    class_id: Mapped[str]
    municipalities: Mapped[dict[str, Any]] = mapped_column(server_default="{}")
    """The five settings above for each municipality that has its own archive, by its number."""
    queued: Mapped[dict[str, Any]]
    """For each year, the last running number that has been considered for the queue."""


class ArchiveCase(Base):
    """A case's number in the archive."""

    __tablename__ = "archive_case"
    __table_args__ = (Index("ix_archive_case_number", "utility", "year", "sequence"),)

    case_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    year: Mapped[int]
    sequence: Mapped[int]
    is_manual: Mapped[bool]
    """Whether a person created the folder, which then lacks the portal's external key."""

    @property
    def number(self) -> str:
        """The number as archives write it."""
        return f"{self.year}/{self.sequence}"


class ArchiveEntry(Base):
    """The hand-over of one journal entry, and of later changes to it."""

    __tablename__ = "archive_entry"
    __table_args__ = (
        Index("ix_archive_entry_case_id", "case_id"),
        Index("ix_archive_entry_utility_state", "utility", "state"),
        Index(
            "ix_archive_entry_due",
            "due_at",
            "document_id",
            postgresql_where=text("state IN ('waiting', 'sent')"),
        ),
    )

    document_id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    case_id: Mapped[str]
    state: Mapped[HandoverState]
    queued_at: Mapped[datetime]
    due_at: Mapped[datetime]
    """When the message is sent next: the end of a lease, a back-off or the wait for a receipt."""
    message_id: Mapped[str | None]
    """The id of the current message. None until it is first claimed, and after an error reply."""
    attempts: Mapped[int] = mapped_column(server_default="0")
    copies: Mapped[int] = mapped_column(server_default="0")
    """The attempts with the current message that the transport accepted."""
    is_attempted: Mapped[bool] = mapped_column(server_default="false")
    """Whether any message about the entry may have reached the archive."""
    kommunenr: Mapped[str] = mapped_column(server_default="")
    """The municipality to whose archive the entry was sent; empty for the main archive."""
    amended_at: Mapped[datetime | None]
    """The `Document.amended_at` that every copy of the current message is known to reflect."""
    has_end_date: Mapped[bool] = mapped_column(server_default="false")
    """Whether the archive may hold an end date for the entry's shielding."""
    cause: Mapped[HandoverCause | None]
    detail: Mapped[str] = mapped_column(server_default="")
    number: Mapped[str] = mapped_column(server_default="")
    filed_at: Mapped[datetime | None]
    """When the entry was first filed. Every later message is an update."""
    filed_by: Mapped[str] = mapped_column(server_default="")
    """The name of the person who filed the entry by hand."""


class ArchiveReference(Base):
    """An id by which a reply may name a message: the portal's own, or one from the transport."""

    __tablename__ = "archive_reference"

    reference: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    case_id: Mapped[str] = mapped_column(index=True)
    document_id: Mapped[str]
    message_id: Mapped[str]
    is_update: Mapped[bool]


class ArchiveReply(Base):
    """A reply that arrived before the transport's id for its message was stored."""

    __tablename__ = "archive_reply"

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    reference: Mapped[str]
    received_at: Mapped[datetime]
    answer: Mapped[dict[str, Any]]
    """The parsed reply (`Answer`)."""
