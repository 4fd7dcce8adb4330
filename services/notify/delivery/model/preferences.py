"""How people want to hear of what happens, and what waits to be told gathered."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Index
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.directory.base import Base


class Preference(Base):
    """Of somebody who has chosen; for all others the defaults of `Wishes` hold."""

    __tablename__ = "preference"

    person_id: Mapped[str] = mapped_column(primary_key=True)
    texts: Mapped[bool]
    gathered: Mapped[bool]
    quiet_until: Mapped[int]
    quiet_from: Mapped[int]
    quiet_days_off: Mapped[bool]
    muted_cases: Mapped[list[Any]]


class Gathered(Base):
    """A message that its reader has with others, in one e-mail."""

    __tablename__ = "gathered"
    __table_args__ = (Index("ix_gathered_due_at", "due_at"),)

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    told_as: Mapped[str] = mapped_column(unique=True)
    """As a delivery's `dedup_key`: told once."""
    person_id: Mapped[str]
    utility: Mapped[str]
    message: Mapped[str]
    language: Mapped[str]
    values: Mapped[dict[str, Any]]
    due_at: Mapped[datetime]
