"""Tables of freeze exemptions and of reminders sent before a freeze."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.exemptions import ExemptionView
from services.cases.contract.types.parties import CaseLink, FirmRef, PersonRef
from services.cases.model.base import Base


class FreezeExemption(Base):
    """A freeze exemption for one firm or one case, with names as they were when it was granted."""

    __tablename__ = "freeze_exemption"
    __table_args__ = (Index("ix_freeze_exemption_freeze_id", "freeze_id"),)

    id: Mapped[str] = mapped_column(primary_key=True)
    freeze_id: Mapped[str] = mapped_column(ForeignKey("freeze_window.id"))
    utility: Mapped[str]
    firm_id: Mapped[str]
    firm_name: Mapped[str]
    firm_orgnr: Mapped[str]
    case_id: Mapped[str | None]
    """The exempted case; None exempts all the firm's cases."""
    case_number: Mapped[str | None]
    reason: Mapped[str]
    ends_at: Mapped[datetime]
    granted_by_id: Mapped[str]
    granted_by_name: Mapped[str]
    granted_at: Mapped[datetime]
    revoked_at: Mapped[datetime | None]

    @property
    def firm(self) -> FirmRef:
        """The exempted firm."""
        return FirmRef(firm_id=self.firm_id, name=self.firm_name, orgnr=self.firm_orgnr)

    @property
    def case(self) -> CaseLink | None:
        """The exempted case; None if the whole firm is exempt."""
        return CaseLink(case_id=self.case_id, number=self.case_number) if self.case_id else None

    def view(self) -> ExemptionView:
        """Convert the exemption to its contract view."""
        return ExemptionView(
            exemption_id=self.id,
            freeze_id=self.freeze_id,
            firm=self.firm,
            case=self.case,
            reason=self.reason,
            ends_at=self.ends_at,
            granted_by=PersonRef(person_id=self.granted_by_id, name=self.granted_by_name),
            granted_at=self.granted_at,
        )


class FreezeReminder(Base):
    """A record that a firm was reminded of a deficiency letter before a freeze, so that it happens
    once per freeze.
    """

    __tablename__ = "freeze_reminder"

    freeze_id: Mapped[str] = mapped_column(ForeignKey("freeze_window.id"), primary_key=True)
    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
    letter: Mapped[int] = mapped_column(primary_key=True)
    at: Mapped[datetime]
