"""Models of retention rules and of the log of disposals."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, text
from sqlalchemy.orm import Mapped, mapped_column

from services.documents.model.base import Base


class RetentionRule(Base):
    """How long the portal retains ended cases of a type. Ended rules are retained as history."""

    __tablename__ = "retention_rule"
    __table_args__ = (
        Index(
            "uq_retention_rule_in_force",
            "utility",
            "type",
            unique=True,
            postgresql_where=text("ended_at IS NULL AND approved_at IS NOT NULL"),
        ),
        Index(
            "uq_retention_rule_proposed",
            "utility",
            "type",
            unique=True,
            postgresql_where=text("ended_at IS NULL AND approved_at IS NULL"),
        ),
    )

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    type: Mapped[str]
    years: Mapped[int]
    basis: Mapped[str]
    proposed_at: Mapped[datetime]
    proposed_by_id: Mapped[str]
    proposed_by_name: Mapped[str]
    approved_at: Mapped[datetime | None]
    approved_by_name: Mapped[str | None]
    ended_at: Mapped[datetime | None]


class Disposal(Base):
    """A case whose disposal was ordered. Once it is done, this row is the case's only trace."""

    __tablename__ = "disposal"
    __table_args__ = (Index("ix_disposal_done", "utility", "disposed_at"),)

    case_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    number: Mapped[str]
    rule_id: Mapped[str]
    ordered_at: Mapped[datetime]
    disposed_at: Mapped[datetime | None]
    archive_number: Mapped[str]
    documents: Mapped[int]
    """The number of documents deleted; until then, the journal's length at the order."""
