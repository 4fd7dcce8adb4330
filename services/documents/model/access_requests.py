"""Models of requests for access to documents (innsyn)."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from sqlalchemy import Index
from sqlalchemy.orm import Mapped, mapped_column

from services.documents.contract.access_requests import Disclosure
from services.documents.model.base import Base


class AccessRequest(Base):
    """An access request. It is open until `answered_at` is set, and unchanged after that."""

    __tablename__ = "access_request"
    __table_args__ = (Index("uq_access_request_number", "utility", "year", "number", unique=True),)

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    year: Mapped[int]
    number: Mapped[int]
    requester: Mapped[str]
    contact: Mapped[str]
    subject: Mapped[str]
    is_party: Mapped[bool]
    language: Mapped[str]
    received_on: Mapped[date]
    due_on: Mapped[date]
    reminded_of: Mapped[date | None]
    """The `due_on` that staff were last reminded of."""
    registered_by: Mapped[str]
    answered_at: Mapped[datetime | None]
    answered_by: Mapped[str] = mapped_column(default="")
    note: Mapped[str] = mapped_column(default="")
    letter: Mapped[dict[str, Any] | None] = mapped_column(deferred=True)
    """The answer letter's layout input, which fully determines its PDF."""
    is_journalled: Mapped[bool] = mapped_column(default=False, server_default="false")

    @property
    def reference(self) -> str:
        """The reference that staff and the requester use."""
        return f"INN-{self.year}-{self.number}"


class RequestedDocument(Base):
    """A document in an access request.

    It has no foreign keys and copies what the answer shows, so that it outlives the case.
    """

    __tablename__ = "requested_document"

    request_id: Mapped[str] = mapped_column(primary_key=True)
    document_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    case_id: Mapped[str] = mapped_column(index=True)
    case_number: Mapped[str]
    journal_number: Mapped[int]
    dated_on: Mapped[date]
    title: Mapped[str]
    """The title in the answer. Empty until the request is answered."""
    decision: Mapped[Disclosure | None]
    basis: Mapped[str]
    confirmed_revision: Mapped[int | None]
    """The document's `shielding_revision` when staff confirmed releasing it whole."""
    copy_id: Mapped[str | None]
    """The redacted copy that the answer released."""
