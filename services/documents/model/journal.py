"""Models of the journal's counters, generated entries, corrections and publication."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from sqlalchemy.orm import Mapped, mapped_column

from services.documents.contract.types import CorrectedField, JournalCorrection
from services.documents.model.base import Base


class JournalCounter(Base):
    """The last running number of a utility's year. Disposal never frees a number."""

    __tablename__ = "journal_counter"

    utility: Mapped[str] = mapped_column(primary_key=True)
    year: Mapped[int] = mapped_column(primary_key=True)
    last: Mapped[int]


class RecordSheet(Base):
    """The layout input from which a generated entry's PDF is rendered."""

    __tablename__ = "record_sheet"

    document_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    sheet: Mapped[dict[str, Any]]


class EntryCorrection(Base):
    """A change to one field of a journal entry, with the previous value."""

    __tablename__ = "entry_correction"

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    document_id: Mapped[str] = mapped_column(index=True)
    field: Mapped[CorrectedField]
    old: Mapped[str]
    new: Mapped[str]
    reason: Mapped[str]
    at: Mapped[datetime]
    by_id: Mapped[str]
    by_name: Mapped[str]

    def view(self) -> JournalCorrection:
        """Return the correction's view for staff."""
        return JournalCorrection(
            field=self.field,
            old=self.old,
            new=self.new,
            reason=self.reason,
            at=self.at,
            by=self.by_name,
        )


class PublicJournal(Base):
    """Which of a utility's entries are published. Without a row, none are."""

    __tablename__ = "public_journal"

    utility: Mapped[str] = mapped_column(primary_key=True)
    since: Mapped[date | None]
    """The first published day. None switches the public journal off."""
    delay_days: Mapped[int]
    """Days that staff have to shield an entry before it is published."""
    omitted_types: Mapped[list[Any]] = mapped_column(server_default="[]")
    types_without_address: Mapped[list[Any]] = mapped_column(server_default="[]")
