"""Queries and views of the opinions on a case, for the case view and the `opinions` feature."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from sqlalchemy import Select, literal, select
from sqlalchemy.orm import Session

from services.cases.contract.readers import OPINION_GIVERS
from services.cases.contract.types.opinions import OpinionState, OpinionView
from services.cases.domain.deadlines import local_day
from services.cases.domain.statuses import ENDED
from services.cases.model import Case, Opinion, Unit
from services.chassis.db.work import Work
from services.chassis.messages import Actor

UNANSWERED: tuple[OpinionState, ...] = ("open", "overdue")


def list_of_case(session: Session, case_id: str) -> Sequence[Opinion]:
    """Return a case's requests for an opinion, oldest first."""
    return session.scalars(
        select(Opinion).filter_by(case_id=case_id).order_by(Opinion.asked_at, Opinion.id)
    ).all()


def units_of(actor: Actor) -> Select[str]:
    """Select the ids of the units for which the actor may answer."""
    own = Unit.utility == actor.utility, Unit.member_ids.contains([actor.user_id])
    return select(Unit.id).where(*own).where(literal(actor.has(*OPINION_GIVERS)))


def list_views(work: Work, case: Case) -> list[OpinionView]:
    """Build the views of a case's requests, oldest first."""
    own_units = set(work.session.scalars(units_of(work.actor)))
    return [view(work, each, case, own_units) for each in list_of_case(work.session, case.id)]


def view(work: Work, opinion: Opinion, case: Case, own_units: Collection[str]) -> OpinionView:
    """Build the view of a request, for a member of `own_units`."""
    state = state_of(work, opinion, case)
    return OpinionView(
        opinion_id=opinion.id,
        unit_id=opinion.unit_id,
        unit_name=opinion.unit_name,
        state=state,
        question=opinion.question,
        due_on=opinion.due_on,
        asked_by=opinion.asked_by,
        asked_at=opinion.asked_at,
        answer=opinion.answer,
        closed_by=opinion.closed_by,
        closed_at=opinion.closed_at,
        may_answer=state in UNANSWERED and opinion.unit_id in own_units,
    )


def state_of(work: Work, opinion: Opinion, case: Case) -> OpinionState:
    """Return a request's state. A lapsed request is open again if the case is reopened."""
    if opinion.closed_at is not None:
        return "answered" if opinion.answer else "withdrawn"
    if case.status in ENDED:
        return "lapsed"
    return "overdue" if opinion.due_on < local_day(work.now) else "open"
