"""Table of routing and acceptance rules."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.case_rules import CaseRuleKind, RuleRef, RuleTerms
from services.cases.model.base import Base, Json


class CaseRule(Base):
    """One version of a rule. Its terms never change, because cases refer to them."""

    __tablename__ = "case_rule"
    __table_args__ = (
        Index(
            "ix_case_rule_current",
            "utility",
            "id",
            unique=True,
            postgresql_where=text("retired_at IS NULL"),
        ),
    )

    utility: Mapped[str] = mapped_column(primary_key=True)
    id: Mapped[str] = mapped_column(primary_key=True)
    version: Mapped[int] = mapped_column(primary_key=True)
    kind: Mapped[CaseRuleKind] = mapped_column(Text)
    position: Mapped[int]
    """Sort key among the current rules of the same kind."""
    terms: Mapped[RuleTerms] = mapped_column(Json(RuleTerms))
    saved_at: Mapped[datetime | None]
    saved_by_id: Mapped[str | None]
    """None, like `saved_at`, for version 0 of a built-in rule."""
    retired_at: Mapped[datetime | None]
    """When a newer version was saved or the rule was deleted."""

    @property
    def ref(self) -> RuleRef:
        """A reference to this version, to record on a case."""
        return RuleRef(rule_id=self.id, version=self.version, name=self.terms.name)
