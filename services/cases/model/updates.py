"""Table of pending background updates to cases after a firm or person has changed."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from sqlalchemy import Index, Text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.model.base import Base

Changed = Literal["firm", "person"]


class CaseUpdate(Base):
    """A pending update of the cases of one changed firm or person; one row, regardless of the
    number of cases.
    """

    __tablename__ = "case_update"
    __table_args__ = (Index("ix_case_update_next_at", "next_at"),)

    changed: Mapped[Changed] = mapped_column(Text, primary_key=True)
    subject_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str] = mapped_column(primary_key=True)
    """The utility at which the firm changed; empty for a person, who may work at several."""
    since: Mapped[datetime]
    next_at: Mapped[datetime]
    """When the next batch of cases is due to be updated."""
    after: Mapped[str | None]
    """Cursor: id of the last case updated with the firm's new name."""
    successor_id: Mapped[str] = mapped_column(server_default="")
    """Who takes over what the person has lost."""
