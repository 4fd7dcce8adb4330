"""Tables of the journals that an upgrade has yet to complete, and of disposed cases."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.model.base import Base


class JournalBacklog(Base):
    """A case with records from an earlier release, or from its draft, that the journal lacks."""

    __tablename__ = "journal_backlog"

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)


class JournalBackfill(Base):
    """A case with kinds of records that release 0.3 did not journal.

    That release still runs after the migration, and would take the case from `journal_backlog`.
    """

    __tablename__ = "journal_backfill"

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)


class DisposedCase(Base):
    """An immutable record that a case was deleted. The database deletes no history without it."""

    __tablename__ = "disposed_case"

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    number: Mapped[str]
    at: Mapped[datetime]
