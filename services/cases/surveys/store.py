"""Queries for the stored results of comparing surveys with permits."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select, update
from sqlalchemy.orm import Session

from services.cases.model import Case
from services.cases.surveys.model import SurveyComparison
from services.chassis.db.work import Work

BATCH_SIZE = 20


def lock(session: Session, case_id: str) -> SurveyComparison | None:
    """Lock the case's comparison; None if it has no survey."""
    return session.get(SurveyComparison, case_id, with_for_update=True)


def schedule_refresh(work: Work, utility: str, number: str) -> None:
    """Have the comparison of the case with this number refreshed, without locking the case."""
    case_ids = select(Case.id).where(Case.utility == utility, Case.number == number)
    stale = update(SurveyComparison).where(SurveyComparison.case_id.in_(case_ids))
    with work.session.no_autoflush:  # the caller's case is in the middle of a transition
        work.session.execute(stale.values(refresh_at=work.now))


def lock_due(work: Work) -> Sequence[Case]:
    """Lock the cases whose comparison is due for a refresh, skipping those that are locked."""
    return work.session.scalars(
        select(Case)
        .join(SurveyComparison, SurveyComparison.case_id == Case.id)
        .where(SurveyComparison.refresh_at <= work.now)
        .order_by(SurveyComparison.refresh_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()
