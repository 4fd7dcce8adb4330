"""The model of a document's shielding."""

from __future__ import annotations

from datetime import date, datetime
from enum import IntEnum
from typing import Any

from sqlalchemy import Index, text
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from services.documents.catalogue import legal_bases
from services.documents.contract.types import (
    Shield,
    ShieldingView,
    ShieldScope,
)
from services.documents.model.base import Base


class Reach(IntEnum):
    """Whom a shielding hides a document from. Each includes those before it."""

    PUBLIC = 1
    OTHER_FIRMS = 2
    ALL_FIRMS = 3


class Shielding(Base):
    """A record of why a document is hidden from the public, and possibly from firms.

    Lifted shieldings are retained as history.
    """

    __tablename__ = "shielding"
    __table_args__ = (
        Index(
            "uq_shielding_document_id",
            "document_id",
            unique=True,
            postgresql_where=text("lifted_at IS NULL"),
        ),
        Index("ix_shielding_ends_at", "ends_at", postgresql_where=text("lifted_at IS NULL")),
    )

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    document_id: Mapped[str]
    basis: Mapped[str]
    reason: Mapped[str]
    public_title: Mapped[str]
    ends_on: Mapped[date | None]
    ends_at: Mapped[datetime | None]
    """The expiry instant: midnight after `ends_on`."""
    along: Mapped[bool] = mapped_column(default=False)
    """Whether the document is shielded only because it reveals another entry."""
    scope: Mapped[ShieldScope] = mapped_column(default="party", server_default="party")
    public_correspondent: Mapped[bool] = mapped_column(default=False, server_default="false")
    """Whether the public journal may show the sender or recipient."""
    widened: Mapped[bool] = mapped_column(default=False, server_default="false")
    """Whether this is a letter's own `public` shielding, which reaches firms only while
    the letter reveals an entry that is hidden from them.
    """
    applicant_only: Mapped[bool] = mapped_column(default=False, server_default="false")
    """Whether, with the scope `public`, only one firm sees it: the sender, or the applicant."""
    protects: Mapped[list[str]] = mapped_column(JSONB, server_default="[]")
    """The names and contact details that staff have added. Emptied when the shielding ends."""
    in_force: Mapped[bool] = mapped_column(server_default="true")
    """Whether the other services have confirmed that they apply it."""
    apply_at: Mapped[datetime | None] = mapped_column(server_default="epoch")
    """Set until what an upgrade adds to an earlier shielding is applied, and confirmed."""
    shielded_at: Mapped[datetime]
    shielded_by_id: Mapped[str]
    shielded_by_name: Mapped[str]
    lifted_at: Mapped[datetime | None]
    lifted_by_id: Mapped[str | None]
    lifted_by_name: Mapped[str | None]
    lifted_because: Mapped[str | None]

    @property
    def reach(self) -> Reach:
        if self.scope == "party":
            return Reach.ALL_FIRMS
        return Reach.OTHER_FIRMS if self.applicant_only else Reach.PUBLIC

    @property
    def own_scope(self) -> ShieldScope:
        """The scope that staff chose."""
        return "public" if self.widened else self.scope

    def terms(self, **changes: Any) -> Shield:
        """Return the shielding's terms with `changes`. Stored values are not validated again."""
        stored = {name: getattr(self, name) for name in Shield.model_fields}
        return Shield.model_construct(**{**stored, **changes})

    def view(self) -> ShieldingView:
        """Return the shielding's view for staff."""
        return ShieldingView(
            basis=self.basis,
            restriction=legal_bases.restriction(self.basis),
            reason=self.reason,
            public_title=self.public_title,
            scope=self.scope,
            public_correspondent=self.public_correspondent,
            protects=self.protects,
            in_force=self.in_force and self.apply_at is None,
            ends_on=self.ends_on,
            applicant_only=self.applicant_only,
            ends_at=self.ends_at,
            shielded_at=self.shielded_at,
            shielded_by=self.shielded_by_name,
            version=self.id,
        )
