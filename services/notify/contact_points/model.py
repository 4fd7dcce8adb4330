"""The table of a utility's contact points."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy.orm import Mapped, mapped_column

from services.notify.directory.base import Base


class PublicContact(Base):
    """A utility's public contact point for one purpose.

    `changed_at` is None until it is edited in the portal. A removed contact point keeps its row, so
    that a configuration file cannot restore it.
    """

    __tablename__ = "public_contact"

    utility: Mapped[str] = mapped_column(primary_key=True)
    purpose: Mapped[str] = mapped_column(primary_key=True)
    name: Mapped[str]
    phone: Mapped[str]
    email: Mapped[str]
    hours: Mapped[str]
    changed_at: Mapped[datetime | None]
    removed: Mapped[bool]
