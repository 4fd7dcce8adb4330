"""Tables of a case's history: transitions, processing clock intervals and deadline extensions."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Literal

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.authors import written_by
from services.cases.contract.types.case import TimelineEntry
from services.cases.contract.types.enums import Status
from services.cases.model.base import Base
from services.chassis.db.pending import APPENDABLE


class CaseHistory(Base):
    """An immutable record of one case transition, with the actor's name at the time."""

    __tablename__ = "case_history"
    __table_args__ = (UniqueConstraint("case_id", "sequence", "status"),)

    case_id: Mapped[str] = mapped_column(
        ForeignKey("case.id", deferrable=True, initially="DEFERRED"), primary_key=True
    )
    sequence: Mapped[int] = mapped_column(primary_key=True)
    at: Mapped[datetime]
    action: Mapped[str]
    status: Mapped[Status] = mapped_column(Text)
    by_audience: Mapped[str]
    by_id: Mapped[str]
    by_name: Mapped[str]
    internal: Mapped[bool]
    """Whether the entry's facts are for staff only; firms see just its `label`."""
    facts: Mapped[dict[str, Any]]
    written_by: Mapped[str] = mapped_column(default="", server_default="")
    """The firm that wrote the facts `reason` and `text`; empty for staff, or if unknown."""

    @property
    def is_applicants(self) -> bool:
        """Whether a firm took the action, or staff registered it on the applicant's behalf."""
        return self.by_audience == "contractor" or "received_on" in self.facts

    def view(self, *, for_firm: bool) -> TimelineEntry:
        """Convert to a timeline entry, hiding internal facts from firms.

        System actions have no actor name.
        """
        facts = self.facts
        if for_firm and self.internal:
            facts = {"label": facts["label"]} if "label" in facts else {}
        return TimelineEntry(
            at=self.at,
            action=self.action,
            status=self.status,
            by="" if self.by_audience == "system" else self.by_name,
            by_firm=self.by_audience == "contractor",
            facts=facts,
            written_by=written_by(self.written_by, *(x for x in ("reason", "text") if x in facts)),
        )


class ClockInterval(Base):
    """A period in which a case waited on one side, used to compute the processing deadline."""

    __tablename__ = "clock_interval"
    __table_args__ = ({"info": APPENDABLE},)

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
    position: Mapped[int] = mapped_column(primary_key=True)
    owner: Mapped[Literal["utility", "firm", "nobody"]] = mapped_column(Text)
    since: Mapped[datetime]
    until: Mapped[datetime | None]
    resets: Mapped[bool]


class CaseExtension(Base):
    """An extension of a case's processing deadline, with its reason."""

    __tablename__ = "case_extension"

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
    position: Mapped[int] = mapped_column(primary_key=True)
    at: Mapped[datetime]
    added: Mapped[int]
    """Days added: calendar or working days, according to the case type's deadline rule."""
    until: Mapped[datetime]
    reason: Mapped[str]
    special_circumstances: Mapped[bool] = mapped_column(server_default="false")
    notified_at: Mapped[datetime | None]
    """When the applicant was notified; None while the letter waits to be posted."""
    by_id: Mapped[str]
    by_name: Mapped[str]
