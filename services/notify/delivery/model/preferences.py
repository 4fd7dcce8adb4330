"""Tables for notification preferences and pending digest items."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Index
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.directory.base import Base


class Preference(Base):
    """A user's notification preferences. Users without a row get the defaults of `Wishes`."""

    __tablename__ = "preference"

    person_id: Mapped[str] = mapped_column(primary_key=True)
    texts: Mapped[bool]
    gathered: Mapped[bool]
    quiet_until: Mapped[int]
    quiet_from: Mapped[int]
    quiet_days_off: Mapped[bool]
    new_work: Mapped[bool | None]
    muted_cases: Mapped[list[Any]]


class Gathered(Base):
    """A notification that is held for the recipient's next digest e-mail."""

    __tablename__ = "gathered"
    __table_args__ = (Index("ix_gathered_due_at", "due_at"),)

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    told_as: Mapped[str] = mapped_column(unique=True)
    """The deduplication key, in the same format as `Delivery.dedup_key`."""
    person_id: Mapped[str]
    utility: Mapped[str]
    message: Mapped[str]
    language: Mapped[str]
    values: Mapped[dict[str, Any]]
    capacity: Mapped[dict[str, Any] | None]
    """See `Delivery.capacity`. NULL if release 0.5 stored the item."""
    due_at: Mapped[datetime]
