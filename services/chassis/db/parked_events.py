"""Parked events: inbox events that failed every attempt and await an administrator's replay."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import ColumnElement, Select, and_, select, update
from sqlalchemy.orm import Session

from services.chassis.db.tables import Inbox
from services.chassis.messages import Refusal
from services.chassis.messages.housekeeping import ParkedEvent, ParkedEvents


class NoSuchParkedEvent(Refusal):
    """No parked event has this id; it may have been replayed already."""

    kind = "not_found"


def _is_parked_at(utility: str) -> ColumnElement[bool]:
    """Match the utility's parked events, and those of no utility, such as a person's rename."""
    return and_(
        Inbox.parked_at.is_not(None),
        Inbox.handled_at.is_(None),
        Inbox.envelope["utility"].astext.in_([utility, ""]),
    )


def select_parked(utility: str) -> Select[Inbox]:
    return select(Inbox).where(_is_parked_at(utility))


def list_of(session: Session, utility: str) -> ParkedEvents:
    """Return the utility's 100 most recently parked events."""
    rows = session.scalars(select_parked(utility).order_by(Inbox.parked_at.desc()).limit(100))
    return ParkedEvents(
        items=[
            ParkedEvent(
                event_id=row.event_id,
                type=row.type,
                source=row.source,
                aggregate=row.aggregate,
                attempts=row.attempts,
                received_at=row.received_at,
                parked_at=row.parked_at or row.received_at,
                problem=row.problem or "",
            )
            for row in rows
        ]
    )


def replay(session: Session, event_id: str, utility: str, at: datetime) -> None:
    """Queue a parked event for a new series of attempts.

    Raises NoSuchParkedEvent, also if it was already replayed or belongs to another utility.
    """
    replayed = session.execute(
        update(Inbox)
        .where(Inbox.event_id == event_id, _is_parked_at(utility))
        .values(parked_at=None, attempts=0, next_attempt_at=at, replayed_at=at)
        .returning(Inbox.event_id)
    ).scalar_one_or_none()
    if replayed is None:
        raise NoSuchParkedEvent
