"""Queries for inactive accounts, using the inactivity periods of each person's utilities."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Literal

from sqlalchemy import (
    ColumnElement,
    Integer,
    ScalarSelect,
    SQLColumnExpression,
    and_,
    cast,
    func,
    literal,
    or_,
    select,
)
from sqlalchemy.orm import Session

from services.identity.contract.types.utilities import InactivityTimes
from services.identity.model.firms import Utility
from services.identity.model.people import Membership, Person, Staff
from services.identity.people.store.personal_data import lock_people

Time = Literal["warn_days", "rest_days", "erase_days"]
SHORTEST: dict[Time, int] = {"warn_days": 90, "rest_days": 14, "erase_days": 30}
"""Minimum inactivity periods in days that a utility may configure."""


def find_unused(session: Session, now: datetime, usual: InactivityTimes) -> list[Person]:
    """Lock and return active accounts that are due an inactivity warning."""
    seen = func.coalesce(Person.seen_at, Person.created_at)
    waiting = (Person.active, Person.warned_at.is_(None))
    return lock_people(session, *waiting, _passed(seen, "warn_days", now, usual))


def find_warned(session: Session, now: datetime, usual: InactivityTimes) -> list[Person]:
    """Lock and return warned accounts that are due for deactivation."""
    return lock_people(session, Person.active, _passed(Person.warned_at, "rest_days", now, usual))


def find_deactivated(session: Session, now: datetime, usual: InactivityTimes) -> list[Person]:
    """Lock and return deactivated accounts that are due for erasure."""
    return lock_people(session, _passed(Person.deactivated_at, "erase_days", now, usual))


def rest_days_of(session: Session, person: Person, usual: InactivityTimes) -> int:
    """Return the number of days between this account's inactivity warning and its deactivation."""
    days = select(_longest("rest_days", usual)).where(Person.person_id == person.person_id)
    return int(session.execute(days).scalar_one())


def _passed(
    since: SQLColumnExpression[datetime] | SQLColumnExpression[datetime | None],
    time: Time,
    now: datetime,
    usual: InactivityTimes,
) -> ColumnElement[bool]:
    """Build the SQL condition that the person's inactivity period has elapsed since `since`.

    The extra bound on the minimum period lets the query use the index.
    """
    days = func.make_interval(0, 0, 0, _longest(time, usual))
    return and_(since < now - timedelta(days=SHORTEST[time]), since < literal(now) - days)


def _longest(time: Time, usual: InactivityTimes) -> ColumnElement[int]:
    """Build the SQL expression for the longest period among the person's utilities, or the
    default.
    """
    own = cast(Utility.chosen_inactivity[time].astext, Integer)
    places = (
        select(table.utility).where(table.person_id == Person.person_id).correlate(Person)
        for table in (Membership, Staff)
    )
    longest: ScalarSelect[int] = (
        select(func.max(func.coalesce(own, _of(time, usual))))
        .where(or_(*(Utility.utility.in_(place) for place in places)))
        .correlate(Person)
        .scalar_subquery()
    )
    return func.coalesce(longest, _of(time, usual))


def _of(time: Time, usual: InactivityTimes) -> int:
    days: int = getattr(usual, time)
    return days
