"""Tables of per-user overview state: viewed cases, saved views and queue columns."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Index, UniqueConstraint, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.overview import CaseFilters, SavedViewView
from services.cases.model.base import Base
from services.chassis.db.base import SortedId


class CaseSeen(Base):
    """When a person last viewed a case."""

    __tablename__ = "case_seen"
    __table_args__ = (
        Index("ix_case_seen_open", "case_id", postgresql_where=text("open_until IS NOT NULL")),
    )

    person_id: Mapped[str] = mapped_column(primary_key=True)
    case_id: Mapped[str] = mapped_column(primary_key=True)
    at: Mapped[datetime]
    open_until: Mapped[datetime | None]
    """Until when a staff member counts as having the case open."""


class SavedView(Base):
    """A user's private, named case list filters for one utility and portal."""

    __tablename__ = "saved_view"
    __table_args__ = (UniqueConstraint("utility", "portal", "person_id", "name"),)

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    utility: Mapped[str]
    portal: Mapped[str]
    person_id: Mapped[str]
    name: Mapped[str]
    filters: Mapped[dict[str, Any]]
    created_at: Mapped[datetime]

    def view(self) -> SavedViewView:
        """Convert the saved view to its contract type."""
        filters = CaseFilters.model_validate(self.filters)
        return SavedViewView(view_id=self.id, name=self.name, filters=filters)


class QueueLayout(Base):
    """The optional queue columns that a member of staff has chosen."""

    __tablename__ = "queue_layout"

    utility: Mapped[str] = mapped_column(primary_key=True)
    person_id: Mapped[str] = mapped_column(primary_key=True)
    columns: Mapped[list[Any]]
    updated_at: Mapped[datetime]
