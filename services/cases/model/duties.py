"""Table of permit obligations."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from sqlalchemy import ForeignKey, Index, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.authors import written_by
from services.cases.contract.types.duties import DutyTerms, DutyView
from services.cases.contract.types.parties import CaseLink, PersonRef
from services.cases.contract.types.rules import RulesView
from services.cases.model.base import Base, Json
from services.cases.model.case import Case


class Duty(Base):
    """One occurrence of a permit obligation; modified only while its case is locked."""

    __tablename__ = "duty"
    __table_args__ = (
        Index("ix_duty_case_id", "case_id"),
        Index("ix_duty_open", "due_at", "id", postgresql_where=text("answered_at IS NULL")),
        Index("ix_duty_remind_at", "remind_at", postgresql_where=text("remind_at IS NOT NULL")),
    )

    id: Mapped[str] = mapped_column(primary_key=True)
    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"))
    terms: Mapped[DutyTerms] = mapped_column(Json(DutyTerms))
    """The obligation's definition, copied from the case type."""
    due_on: Mapped[date]
    """The nominal due date, from which the next occurrence is calculated."""
    due_at: Mapped[datetime]
    """The effective deadline: the end of `due_on`, or of the next working day."""
    remind_at: Mapped[datetime | None]
    """When the next reminder is due; None once the overdue reminder has been sent."""
    answered_at: Mapped[datetime | None]
    answered_by: Mapped[PersonRef | None] = mapped_column(Json(PersonRef))
    text: Mapped[str] = mapped_column(default="")
    written_by: Mapped[str] = mapped_column(default="", server_default="")
    """The firm that answered; empty for staff, or if unknown."""
    number: Mapped[float | None]
    document_ids: Mapped[list[Any]] = mapped_column(default=list)

    def view(self, case: Case, rules: RulesView) -> DutyView:
        """Build the obligation's contract view from its case and the utility's settings."""
        terms = self.terms
        return DutyView(
            duty_id=self.id,
            case=CaseLink(case_id=case.id, number=case.number),
            firm=case.firm,
            applicant=case.applicant,
            place=case.place,
            code=terms.code,
            label=terms.label,
            help=terms.help,
            number_label=terms.number,
            kind=terms.kind,
            every_months=terms.every_months,
            form_url=rules.duty_forms.get(terms.code, ""),
            due_at=self.due_at,
            answered_at=self.answered_at,
            answered_by=self.answered_by,
            text=self.text,
            written_by=written_by(self.written_by, "text"),
            number=self.number,
            document_ids=self.document_ids,
        )
