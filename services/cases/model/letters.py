"""Tables of deficiency letters, their items, and the firm's submissions."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any, Literal

from sqlalchemy import ForeignKey, ForeignKeyConstraint, Index, Text, UniqueConstraint, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types import deficiencies
from services.cases.contract.types.authors import written_by
from services.cases.contract.types.enums import DeficiencyReason, Severity
from services.cases.model.base import Base, Json


class Letter(Base):
    """A deficiency letter (mangelbrev)."""

    __tablename__ = "letter"
    __table_args__ = (
        Index(
            "ix_letter_open", "utility", "asked_due_at", postgresql_where=text("closed_at IS NULL")
        ),
        Index("ix_letter_sent", "utility", "sent_at"),
    )

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
    number: Mapped[int] = mapped_column(primary_key=True)
    utility: Mapped[str]
    severity: Mapped[Severity] = mapped_column(Text)
    sent_at: Mapped[datetime]
    asked_due_at: Mapped[datetime]
    """The deadline as originally set; `due_at` is the deadline after any freeze has moved it."""
    due_at: Mapped[datetime]
    closed_at: Mapped[datetime | None]
    reminded_of: Mapped[datetime | None]
    """The deadline for which the firm was reminded; a changed deadline gets a new reminder."""
    overdue_told_at: Mapped[datetime | None]
    closes_after: Mapped[datetime | None]
    """When the case may be closed as unanswered, as announced to the firm."""
    document_ids: Mapped[list[Any]] = mapped_column(default=list)
    """The files that the utility enclosed."""
    unposted: Mapped[bool] = mapped_column(default=False, server_default="false")
    """Whether the letter's latest version is for a person and has yet to be sent."""
    posting_delay: Mapped[int] = mapped_column(default=0, server_default="0")
    """The days that were added to the deadline because the letter was sent after its date."""

    @property
    def closing_announced_for(self) -> datetime | None:
        """The announced time after which the case may be closed as unanswered.

        None if the firm was not warned, or if the deadline has since moved past that time, which
        voids the warning.
        """
        if self.closes_after is None or self.closes_after < self.due_at:
            return None
        return self.closes_after

    def facts(self, items: Sequence[LetterItem]) -> dict[str, Any]:
        """Return the letter's fields for an `InformationRequested` event."""
        return {
            "letter": self.number,
            "severity": self.severity,
            "due_at": self.due_at,
            "document_ids": self.document_ids,
            "items": [item.view() for item in items],
        }


class LetterItem(Base):
    """An item of a deficiency letter, with its answer; numbered within the case."""

    __tablename__ = "letter_item"
    __table_args__ = (
        ForeignKeyConstraint(["case_id", "letter"], ["letter.case_id", "letter.number"]),
        UniqueConstraint("case_id", "number"),
    )

    id: Mapped[str] = mapped_column(primary_key=True)
    case_id: Mapped[str]
    letter: Mapped[int]
    number: Mapped[int]
    code: Mapped[deficiencies.ItemCode] = mapped_column(Text)
    reason: Mapped[DeficiencyReason] = mapped_column(Text, default="other")
    step: Mapped[str] = mapped_column(default="")
    """The form step that the item refers to; empty if none."""
    text: Mapped[str]
    target: Mapped[str]
    mark: Mapped[deficiencies.PageMark | None] = mapped_column(Json(deficiencies.PageMark))
    state: Mapped[Literal["open", "answered", "accepted", "cancelled"]] = mapped_column(Text)
    answer: Mapped[str] = mapped_column(default="")
    written_by: Mapped[str] = mapped_column(default="", server_default="")
    """The firm that answered; empty for staff, or if unknown."""
    value: Mapped[Any] = mapped_column(Json(Any), nullable=True)
    document_ids: Mapped[list[Any]]
    answered_at: Mapped[datetime | None]

    def view(self) -> deficiencies.ItemView:
        """Convert the item and its answer to the contract view."""
        return deficiencies.ItemView(
            item_id=self.id,
            number=self.number,
            code=self.code,
            reason=self.reason,
            text=self.text,
            target=self.target,
            mark=self.mark,
            state=self.state,
            answer=self.answer,
            written_by=written_by(self.written_by, "answer", "value"),
            value=self.value,
            document_ids=self.document_ids,
            answered_at=self.answered_at,
        )


class PreparedLetter(Base):
    """A draft deficiency letter, visible to staff only; at most one per case."""

    __tablename__ = "prepared_letter"

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
    content: Mapped[deficiencies.PreparedLetter] = mapped_column(Json(deficiencies.PreparedLetter))


class Submission(Base):
    """An immutable snapshot of one version that the firm submitted."""

    __tablename__ = "submission"
    __table_args__ = (Index("ix_submission_by_id", "by_id"),)

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
    version: Mapped[int] = mapped_column(primary_key=True)
    at: Mapped[datetime]
    by_id: Mapped[str]
    by_name: Mapped[str]
    written_by: Mapped[str] = mapped_column(default="", server_default="")
    """The firm that sent it; empty for staff, or if unknown."""
    letter: Mapped[int | None]
    items: Mapped[list[Any]]
    """Numbers of the deficiency items that this submission answers."""
    text: Mapped[str]
    form: Mapped[dict[str, Any]]
    beside: Mapped[list[Any]]
    """Ids of submitted files that belong to no form field."""
    corrects: Mapped[bool] = mapped_column(default=False, server_default="false")
    """Whether this version is staff's correction of how they registered the application."""
