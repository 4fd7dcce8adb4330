"""Database table for wall displays, which show the duty centre's board."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index
from sqlalchemy.orm import Mapped, mapped_column

from services.identity.contract.types.screens import ScreenView
from services.identity.model.base import Base


class Screen(Base):
    """A wall display that authenticates with a secret URL. Only the secret's hash is stored."""

    __tablename__ = "screen"
    __table_args__ = (
        Index("uq_screen_secret_hash", "secret_hash", unique=True),
        Index("ix_screen_utility", "utility"),
    )

    screen_id: Mapped[str] = mapped_column(primary_key=True)
    secret_hash: Mapped[str]
    utility: Mapped[str]
    name: Mapped[str]
    made_at: Mapped[datetime]
    seen_at: Mapped[datetime | None]

    def view(self) -> ScreenView:
        """Build the view of the wall display, which omits the secret."""
        return ScreenView(
            screen_id=self.screen_id, name=self.name, made_at=self.made_at, seen_at=self.seen_at
        )
