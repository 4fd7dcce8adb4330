"""The table of shift handover notes."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.directory.base import Base


class ShiftNote(Base):
    """An immutable handover note, written at the end of a shift."""

    __tablename__ = "shift_note"
    __table_args__ = (Index("ix_shift_note_utility", "utility", "id"),)

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    at: Mapped[datetime]
    by_name: Mapped[str]
    text: Mapped[str]
