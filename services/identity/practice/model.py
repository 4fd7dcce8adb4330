"""Practices: utilities in which one person plays both sides."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import ForeignKey, Index, text
from sqlalchemy.orm import Mapped, mapped_column

from services.identity.model.base import Base


class Practice(Base):
    """Somebody's practice. Its people and firms are made up, and have nothing of their owner's
    account: no address, number, password or place.
    """

    __tablename__ = "practice"
    __table_args__ = (
        Index(
            "uq_practice_owner_id",
            "owner_id",
            unique=True,
            postgresql_where=text("ended_at IS NULL"),
        ),
        Index("ix_practice_ended_at", "ended_at"),
    )

    utility: Mapped[str] = mapped_column(ForeignKey("utility.utility"), primary_key=True)
    owner_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    came_from: Mapped[str]
    """The utility its owner acted at, whose administrators may end it."""
    firm_name: Mapped[str]
    """What the firm is called that they play for."""
    player_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    """Its owner, as they are there."""
    colleague_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    began_at: Mapped[datetime]
    ended_at: Mapped[datetime | None]
    """Nobody enters it any more; an hour later it is erased."""
