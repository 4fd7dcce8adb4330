"""Queries for units, and for unanswered requests across cases."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from sqlalchemy import Select, Text, func, literal, or_, select
from sqlalchemy.orm import Session

from services.cases.contract.readers import OPINION_GIVERS
from services.cases.contract.types.parties import PersonRef
from services.cases.domain.statuses import ENDED
from services.cases.model import Case, Opinion, Unit
from services.cases.store import identity
from services.cases.store.due import BATCH_SIZE
from services.cases.store.opinions import units_of
from services.chassis.messages import Actor

MAX_LISTED = 200
_UNANSWERED = (
    Opinion.closed_at.is_(None),
    Opinion.case_id == Case.id,
    Case.status.not_in(sorted(ENDED)),
)


def list_units(session: Session, utility: str) -> Sequence[Unit]:
    """Return the utility's units, sorted by name."""
    return session.scalars(
        select(Unit).filter_by(utility=utility).order_by(Unit.name, Unit.id)
    ).all()


def lock_unit(session: Session, utility: str, unit_id: str) -> Unit | None:
    """Lock and return a unit, or None if the utility has no such unit."""
    return session.scalar(select(Unit).filter_by(utility=utility, id=unit_id).with_for_update())


def list_eligible_staff(session: Session, utility: str) -> list[PersonRef]:
    """Return the active staff who may give an opinion, sorted by name."""
    return identity.list_staff(session, utility, *OPINION_GIVERS)


def list_member_ids(session: Session, unit: Unit) -> list[str]:
    """Return the ids of the unit's members who may still give an opinion."""
    staff = list_eligible_staff(session, unit.utility)
    return [person.person_id for person in staff if person.person_id in unit.member_ids]


def find(session: Session, case_id: str, opinion_id: str) -> Opinion | None:
    """Return a request on the case, or None. The case's row lock protects it."""
    return session.scalar(select(Opinion).filter_by(case_id=case_id, id=opinion_id))


def has_unanswered(session: Session, unit: Unit) -> bool:
    """Return whether any request waits for the unit."""
    waiting = _unanswered(unit.utility).where(Opinion.unit_id == unit.id)
    return bool(session.scalar(select(waiting.exists())))


def list_to_answer(session: Session, actor: Actor) -> list[tuple[Opinion, Case]]:
    """Return the unanswered requests to the actor's units, earliest due date first."""
    return _list(session, select_to_answer(actor))


def select_to_answer(actor: Actor) -> Select[Opinion, Case]:
    return _unanswered(actor.utility).where(Opinion.unit_id.in_(units_of(actor)))


def count_to_answer(session: Session, actor: Actor) -> int:
    """Count the unanswered requests to the actor's units."""
    return session.scalars(select_to_answer(actor).with_only_columns(func.count())).one()


def list_requested(session: Session, actor: Actor) -> list[tuple[Opinion, Case]]:
    """Return the unanswered requests made by the actor or on the actor's cases."""
    return _list(session, select_requested(actor))


def select_requested(actor: Actor) -> Select[Opinion, Case]:
    asker = Opinion.asked_by.op("->>", return_type=Text())(literal("person_id", Text()))
    is_own = or_(asker == actor.user_id, Case.caseworker_id == actor.user_id)
    return _unanswered(actor.utility).where(is_own)


def lock_overdue(session: Session, today: date) -> list[tuple[Opinion, Case]]:
    """Lock a batch of overdue requests that have had no reminder, with their cases."""
    rows = session.execute(
        select(Opinion, Case)
        .where(*_UNANSWERED, Opinion.due_on < today, Opinion.reminded_at.is_(None))
        .order_by(Opinion.due_on, Opinion.id)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    )
    return [(opinion, case) for opinion, case in rows]


def _unanswered(utility: str) -> Select[Opinion, Case]:
    return select(Opinion, Case).where(*_UNANSWERED, Opinion.utility == utility)


def _list(session: Session, waiting: Select[Opinion, Case]) -> list[tuple[Opinion, Case]]:
    rows = session.execute(waiting.order_by(Opinion.due_on, Opinion.id).limit(MAX_LISTED))
    return [(opinion, case) for opinion, case in rows]
