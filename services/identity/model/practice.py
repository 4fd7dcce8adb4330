"""Database table for practice sandboxes."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import ForeignKey, Index, text
from sqlalchemy.orm import Mapped, mapped_column

from services.identity.model.base import Base


class Practice(Base):
    """A user's practice sandbox.

    Its people and firms are fictional and share no address, number, password or membership with the
    owner's account.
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
    """The utility that the owner came from, whose administrators may end the sandbox."""
    firm_name: Mapped[str]
    """Name of the fictional firm that the owner acts for."""
    player_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    """The fictional account that the owner uses inside the sandbox."""
    colleague_id: Mapped[str] = mapped_column(ForeignKey("person.person_id"))
    began_at: Mapped[datetime]
    ended_at: Mapped[datetime | None]
    """When the sandbox was closed. It is erased an hour later."""
