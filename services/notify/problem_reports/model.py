"""What does not work in the portal itself."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Index, Text
from sqlalchemy.orm import Mapped, mapped_column

from services.notify.contract.types.issues import IssueState
from services.notify.directory.base import Base


class Issue(Base):
    """What one person reported; a known issue since `published_at`."""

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
    """`Circumstances`."""
    person_id: Mapped[str]
    """Empty for a stranger."""
    reporter: Mapped[str]
    email: Mapped[str]
    """A stranger's, if they want an answer."""
    language: Mapped[str]
    state: Mapped[IssueState] = mapped_column(Text)
    changed_at: Mapped[datetime]
    answer: Mapped[str]
    answered_by: Mapped[str]
    part_of: Mapped[str | None]
    """The report that says the same, and stands for both."""
    title: Mapped[dict[str, Any]]
    workaround: Mapped[dict[str, Any]]
    published_at: Mapped[datetime | None]
