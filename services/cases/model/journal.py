"""Table of the cases whose journals an upgrade has yet to complete."""

from __future__ import annotations

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.model.base import Base


class JournalBacklog(Base):
    """A case that was received before applications, answers and messages were journalled."""

    __tablename__ = "journal_backlog"

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
