"""Queries for what a person holds, at all utilities."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import Row, literal, or_, select, type_coerce
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Session

from services.cases.domain.order_moves import OPEN
from services.cases.domain.statuses import ENDED
from services.cases.model import Absence, Case, WorkOrder, Zone

Held = Row[str, str, str, str | None]
"""The case's id, the utility, the firm (empty for staff), and the case's number."""


def list_cases(session: Session, person_id: str) -> list[Held]:
    """Return the open or unanswered cases of which the person is the contact or the caseworker.

    A draft has no holder: the user who submits it becomes its contact.
    """
    is_open = or_(Case.status.not_in((*ENDED, "draft")), Case.asked_at.is_not(None))
    as_contact = select(Case.id, Case.utility, Case.firm_id, Case.number).where(
        Case.contact_id == person_id, Case.firm_id != "", is_open
    )
    as_caseworker = select(Case.id, Case.utility, literal(""), Case.number).where(
        Case.caseworker_id == person_id, is_open
    )
    return [*session.execute(as_contact), *session.execute(as_caseworker)]


def list_orders(session: Session, person_id: str) -> Sequence[WorkOrder]:
    """Return the open orders for which the person meets the crew."""
    theirs = type_coerce(WorkOrder.contact, JSONB)["person_id"].astext == person_id
    found = select(WorkOrder).where(WorkOrder.status.in_(OPEN), theirs)
    return session.scalars(found.execution_options(populate_existing=True)).all()


def list_zones(session: Session, person_id: str) -> Sequence[Zone]:
    return session.scalars(select(Zone).filter_by(default_caseworker_id=person_id)).all()


def list_absences(session: Session, person_id: str) -> Sequence[Absence]:
    """Return the absences in which the person is the absentee or the stand-in."""
    theirs = or_(Absence.person_id == person_id, Absence.stand_in_id == person_id)
    return session.scalars(select(Absence).where(theirs)).all()
