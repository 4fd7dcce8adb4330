"""The table of the cases whose effects an upgrade has yet to derive."""

from __future__ import annotations

from sqlalchemy.orm import Mapped, mapped_column

from services.cases.model.base import Base


class EffectBacklog(Base):
    """A case that a dispensation or a revision named before release 0.6."""

    __tablename__ = "effect_backlog"

    case_id: Mapped[str] = mapped_column(primary_key=True)
