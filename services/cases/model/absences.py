"""Table of approvers' absences."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy.orm import Mapped, mapped_column

from services.cases.model.base import Base


class Absence(Base):
    """An approver's absence and substitute; their names are stored in `KnownPerson`."""

    __tablename__ = "absence"

    utility: Mapped[str] = mapped_column(primary_key=True)
    person_id: Mapped[str] = mapped_column(primary_key=True)
    stand_in_id: Mapped[str]
    starts_at: Mapped[datetime]
    ends_at: Mapped[datetime]
    """Midnight at the end of the absence's last day."""
    told_at: Mapped[datetime | None]
    """When the substitute was notified of the pending proposals."""
