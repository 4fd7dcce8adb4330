"""The `owner_link` table."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.model.base import Base


class OwnerLink(Base):
    """A link that was sent to an owner. Only a keyed hash of its secret is stored."""

    __tablename__ = "owner_link"
    __table_args__ = (Index("ix_owner_link_case", "case_id"),)

    secret_hash: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    case_id: Mapped[str]
    generation: Mapped[str]
    expires_at: Mapped[datetime]
