"""The table of problem reports."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Index, Text
from sqlalchemy.orm import Mapped, mapped_column

from services.notify.contract.types.issues import IssueState
from services.notify.directory.base import Base


class Issue(Base):
    """One problem report; also a public known issue once `published_at` is set."""

    __tablename__ = "issue"
    __table_args__ = (
        Index("ix_issue_list", "utility", "reported_at"),
        Index("ix_issue_part_of", "part_of"),
    )

    reference: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    reported_at: Mapped[datetime]
    text: Mapped[str]
    seen: Mapped[dict[str, Any]]
    """The report's technical context, as a serialised `Circumstances`."""
    person_id: Mapped[str]
    """The reporter's id; empty for an anonymous reporter."""
    reporter: Mapped[str]
    email: Mapped[str]
    """An anonymous reporter's optional reply address."""
    language: Mapped[str]
    state: Mapped[IssueState] = mapped_column(Text)
    changed_at: Mapped[datetime]
    answer: Mapped[str]
    answered_by: Mapped[str]
    part_of: Mapped[str | None]
    """The report that this one was merged into as a duplicate."""
    title: Mapped[dict[str, Any]]
    workaround: Mapped[dict[str, Any]]
    published_at: Mapped[datetime | None]
