"""Tables of firms' requests for more time and for takeovers."""

from __future__ import annotations

from datetime import date, datetime

from sqlalchemy import ForeignKey, Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.firm_requests import RequestKind, RequestState
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.cases.model.base import Base, Json


class FirmRequest(Base):
    """A request for more time or for a takeover. It changes only while its case is locked."""

    __tablename__ = "firm_request"
    __table_args__ = (
        Index("ix_firm_request_case_id", "case_id"),
        Index("ix_firm_request_recent", "utility", "asked_at"),
        Index("ix_firm_request_waiting", "utility", postgresql_where=text("state = 'waiting'")),
    )

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    case_id: Mapped[str] = mapped_column(ForeignKey("case.id"))
    kind: Mapped[RequestKind] = mapped_column(Text)
    state: Mapped[RequestState] = mapped_column(Text)
    firm_id: Mapped[str]
    firm: Mapped[FirmRef] = mapped_column(Json(FirmRef))
    applicant_id: Mapped[str]
    """The firm that had the case when the request was made."""
    asked_by: Mapped[PersonRef] = mapped_column(Json(PersonRef))
    asked_at: Mapped[datetime]
    reason: Mapped[str]
    deadline: Mapped[datetime | None]
    until: Mapped[date | None]
    expires_at: Mapped[datetime]
    """For more time, the end of the requested day."""
    answer: Mapped[str] = mapped_column(default="")
    settled_by: Mapped[PersonRef | None] = mapped_column(Json(PersonRef))
    settled_at: Mapped[datetime | None]


class TakeoverAttempt(Base):
    """A firm's recent attempt to name a case, stored for the rate limit."""

    __tablename__ = "takeover_attempt"

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    firm_id: Mapped[str]
    at: Mapped[datetime]
