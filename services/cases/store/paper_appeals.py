"""The query for appeals on paper that have not reached their decision."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import ColumnElement, Select, exists, select

from services.cases.model import Case, CaseHistory
from services.cases.model.case import answer
from services.cases.model.case_indexes import PAPER_APPEAL
from services.cases.store.access import Value, visible_to
from services.chassis.db.work import Work

REFERENCE = "followed_case"


def unlinked(utility: Value) -> Select[Case]:
    """Select those that name a case and are running or have succeeded."""
    return select(Case).where(
        visible_to("staff", utility, ""),
        PAPER_APPEAL,
        answer(REFERENCE).is_not(None),
        ~_has_step("link_appeal", "settle_unlinked_appeal", "appeal_reversal"),
        (Case.waiting_on != "nobody") | _has_step("overturn_decision"),
    )


def list_unlinked(work: Work) -> Sequence[Case]:
    return work.session.scalars(unlinked(work.actor.utility).order_by(Case.submitted_at)).all()


def _has_step(*actions: str) -> ColumnElement[bool]:
    return exists().where(CaseHistory.case_id == Case.id, CaseHistory.action.in_(actions))
