"""Tables of a case's additional firms and previous owners."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import ForeignKey, Index, Text, text
from sqlalchemy.orm import Mapped, column_property, mapped_column

from services.cases.contract.types.case import CaseView
from services.cases.contract.types.parties import (
    FirmRef,
    PartyRight,
    PartyRole,
    PartyState,
    PartyView,
    PersonRef,
)
from services.cases.domain.withheld import Withheld
from services.cases.model.base import Base, Json
from services.cases.model.case import withheld_of
from services.cases.model.read_models import current_firm

INVITED_OR_ACTIVE = text("state IN ('invited', 'active')")


class CaseParty(Base):
    """A firm invited to a case, and the state of its participation."""

    __tablename__ = "case_party"
    __table_args__ = (
        Index(
            "uq_case_party_living",
            "case_id",
            "firm_id",
            unique=True,
            postgresql_where=INVITED_OR_ACTIVE,
        ),
        Index("ix_case_party_firm", "utility", "firm_id", "state"),
    )

    id: Mapped[str] = mapped_column(primary_key=True)
    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"))
    utility: Mapped[str] = mapped_column()
    firm_id: Mapped[str] = mapped_column()
    firm_name: Mapped[str]
    firm_orgnr: Mapped[str]
    current_firm: Mapped[FirmRef | None] = column_property(
        current_firm(firm_id, utility), expire_on_flush=False
    )
    role: Mapped[PartyRole] = mapped_column(Text)
    right: Mapped[PartyRight] = mapped_column(Text)
    state: Mapped[PartyState] = mapped_column(Text)
    invited_by_id: Mapped[str]
    invited_by_name: Mapped[str]
    invited_at: Mapped[datetime]
    answered_at: Mapped[datetime | None]
    ended_at: Mapped[datetime | None]

    @property
    def firm(self) -> FirmRef:
        """The firm with its current name, or the firm it was merged into."""
        stored = FirmRef(firm_id=self.firm_id, name=self.firm_name, orgnr=self.firm_orgnr)
        return self.current_firm or stored

    @firm.setter
    def firm(self, firm: FirmRef) -> None:
        self.firm_id, self.firm_name, self.firm_orgnr = firm.firm_id, firm.name, firm.orgnr
        self.current_firm = firm

    @property
    def invited_by(self) -> PersonRef:
        """The person who invited the firm."""
        return PersonRef(person_id=self.invited_by_id, name=self.invited_by_name)

    def view(self) -> PartyView:
        """Convert the party to its contract view."""
        return PartyView(
            party_id=self.id,
            firm=self.firm,
            role=self.role,
            right=self.right,
            state=self.state,
            since=self.answered_at,
        )


class PreviousFirm(Base):
    """A firm a case was transferred from, and a snapshot of the case as that firm last saw it."""

    __tablename__ = "former_party"
    __table_args__ = (Index("ix_former_party_firm", "utility", "firm_id", "until"),)

    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"), primary_key=True)
    firm_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    until: Mapped[datetime]
    snapshot: Mapped[CaseView] = mapped_column("seen", Json(CaseView))
    withheld: Mapped[Withheld | None] = withheld_of(case_id)

    def view(self) -> CaseView:
        """Return the snapshot as a read-only case view with no actions."""
        closed = {"actions": [], "unread": 0, "standing": "former", "former_until": self.until}
        return self.snapshot.model_copy(update=closed)
