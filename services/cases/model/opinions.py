"""Tables of units and the opinions that they are asked for."""

from __future__ import annotations

from datetime import date, datetime

from sqlalchemy import ForeignKey, Index, text
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.parties import PersonRef
from services.cases.model.base import Base, Json


class Unit(Base):
    """A group of staff that can be asked for an opinion."""

    __tablename__ = "unit"
    __table_args__ = (Index("ix_unit_utility", "utility"),)

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    name: Mapped[str]
    email: Mapped[str]
    member_ids: Mapped[list[str]] = mapped_column(JSONB)


class Opinion(Base):
    """A request for a unit's opinion on a case, and the answer."""

    __tablename__ = "opinion"
    __table_args__ = (
        Index("ix_opinion_case_id", "case_id"),
        Index("ix_opinion_open", "utility", "due_on", postgresql_where=text("closed_at IS NULL")),
    )

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"))
    unit_id: Mapped[str]
    """Not a foreign key: an opinion outlives its unit."""
    unit_name: Mapped[str]
    question: Mapped[str]
    due_on: Mapped[date]
    asked_by: Mapped[PersonRef] = mapped_column(Json(PersonRef))
    asked_at: Mapped[datetime]
    reminded_at: Mapped[datetime | None]
    answer: Mapped[str] = mapped_column(default="")
    """Empty in a closed request means that it was withdrawn."""
    closed_by: Mapped[PersonRef | None] = mapped_column(Json(PersonRef))
    closed_at: Mapped[datetime | None]
