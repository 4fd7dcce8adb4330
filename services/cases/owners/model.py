"""Tables of the owner's links and answers."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, Text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.model.base import Base, Json
from services.cases.owners.rules import AnswerKind, Subject


class OwnerLink(Base):
    """A link that was sent to an owner. Only a keyed hash of its secret is stored."""

    __tablename__ = "owner_link"
    __table_args__ = (Index("ix_owner_link_case", "case_id"),)

    secret_hash: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    case_id: Mapped[str]
    generation: Mapped[str]
    recipient: Mapped[str] = mapped_column(server_default="")
    """Where it was sent. Empty if release 0.5 sent it."""
    expires_at: Mapped[datetime]
    firm_id: Mapped[str | None]
    """The firm that asked for it; None if staff or the portal sent it."""


class OwnerAnswer(Base):
    """A confirmation, signature or objection. It is never changed."""

    __tablename__ = "owner_answer"

    case_id: Mapped[str] = mapped_column(primary_key=True)
    position: Mapped[int] = mapped_column(primary_key=True)
    at: Mapped[datetime]
    kind: Mapped[AnswerKind] = mapped_column(Text)
    recipient: Mapped[str]
    """Where the link was sent. Empty for a signature."""
    subject: Mapped[Subject | None] = mapped_column(Json(Subject))
    """None if release 0.4 did not retain it."""
    firm_name: Mapped[str]
    reason: Mapped[str]
    document_id: Mapped[str | None]
