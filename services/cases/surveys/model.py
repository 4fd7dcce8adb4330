"""The `survey_comparison` table."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import ForeignKey, Index, text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.model.base import Base, Json
from services.chassis.messages.as_built import PermitAspect, SurveyDeviation


class SurveyComparison(Base):
    """Where a case's survey differs from its permit, as the documents service has reported it."""

    __tablename__ = "survey_comparison"
    __table_args__ = (
        Index(
            "ix_survey_comparison_due",
            "refresh_at",
            postgresql_where=text("refresh_at IS NOT NULL"),
        ),
    )

    case_id: Mapped[str] = mapped_column(
        ForeignKey("case.id", ondelete="CASCADE"), primary_key=True
    )
    fingerprint: Mapped[str]
    """A hash of the permit and the survey's document ids."""
    differences: Mapped[list[PermitAspect] | None] = mapped_column(Json(list[PermitAspect]))
    """None until the result arrives."""
    deviations: Mapped[list[SurveyDeviation] | None] = mapped_column(Json(list[SurveyDeviation]))
    """The values behind `differences`. None if an earlier release made the comparison."""
    refresh_at: Mapped[datetime | None]
    """When to check the fingerprint again, and repeat an unanswered request."""
