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
from sqlalchemy.orm import Session, aliased

from services.identity.contract.types.utilities import InactivityTimes
from services.identity.model.firms import FirmAtUtility, Utility
from services.identity.model.people import Membership, Person, Staff
from services.identity.people.store.personal_data import lock_people

Period = Literal["warn_days", "rest_days", "erase_days"]
MIN_DAYS: dict[Period, int] = {"warn_days": 90, "rest_days": 14, "erase_days": 30}
"""Minimum inactivity periods in days that a utility may configure."""


def find_unused(session: Session, now: datetime, defaults: InactivityTimes) -> list[Person]:
    """Lock and return active accounts that are due an inactivity warning."""
    seen = func.coalesce(Person.seen_at, Person.created_at)
    waiting = (Person.active, Person.warned_at.is_(None), ~_is_needed())
    return lock_people(session, *waiting, _period_elapsed(seen, "warn_days", now, defaults))


def find_warned(session: Session, now: datetime, defaults: InactivityTimes) -> list[Person]:
    """Lock and return warned accounts that are due for deactivation."""
    return lock_people(
        session, Person.active, _period_elapsed(Person.warned_at, "rest_days", now, defaults)
    )


def find_deactivated(session: Session, now: datetime, defaults: InactivityTimes) -> list[Person]:
    """Lock and return deactivated accounts that are due for erasure."""
    return lock_people(session, _period_elapsed(Person.deactivated_at, "erase_days", now, defaults))


def is_needed(session: Session, person: Person) -> bool:
    """Return whether the account must stay active, however long it has been unused."""
    return bool(session.scalar(select(_is_needed()).where(Person.person_id == person.person_id)))


def _is_needed() -> ColumnElement[bool]:
    """Build the SQL condition that the person has shifts, or is somebody's last administrator."""
    other, colleague, position = aliased(Person), aliased(Membership), aliased(Staff)
    is_other = other.active & (other.person_id != Person.person_id)
    in_firm = select(colleague.person_id).where(
        is_other,
        colleague.person_id == other.person_id,
        (colleague.firm_id == Membership.firm_id) & (colleague.utility == Membership.utility),
        colleague.roles.contains(["firm_admin"]) & colleague.locked_at.is_(None),
    )
    on_staff = select(position.person_id).where(
        is_other,
        (position.person_id == other.person_id) & (position.utility == Staff.utility),
        position.roles.contains(["administrator"]) & position.locked_at.is_(None),
    )
    runs_firm = select(Membership.person_id).where(
        (Membership.person_id == Person.person_id) & Membership.locked_at.is_(None),
        FirmAtUtility.firm_id == Membership.firm_id,
        FirmAtUtility.utility == Membership.utility,
        FirmAtUtility.status.in_(("approved", "suspended")),
        Membership.roles.contains(["firm_admin"]),
        ~in_firm.correlate(Person, Membership).exists(),
    )
    serves_utility = select(Staff.person_id).where(
        (Staff.person_id == Person.person_id) & Staff.locked_at.is_(None),
        Utility.utility == Staff.utility,
        or_(
            Staff.roles.contains(["duty_officer"]) & Utility.on_call.has_key(Staff.person_id),
            Staff.roles.contains(["administrator"]) & ~on_staff.correlate(Person, Staff).exists(),
        ),
    )
    return runs_firm.correlate(Person).exists() | serves_utility.correlate(Person).exists()


def days_until_deactivation(session: Session, person: Person, defaults: InactivityTimes) -> int:
    """Return the number of days between this account's inactivity warning and its deactivation."""
    days = select(_longest_period("rest_days", defaults)).where(
        Person.person_id == person.person_id
    )
    return int(session.execute(days).scalar_one())


def _period_elapsed(
    since: SQLColumnExpression[datetime] | SQLColumnExpression[datetime | None],
    period: Period,
    now: datetime,
    defaults: InactivityTimes,
) -> ColumnElement[bool]:
    """Build the SQL condition that the person's inactivity period has elapsed since `since`.

    The extra bound on the minimum period lets the query use the index.
    """
    days = func.make_interval(0, 0, 0, _longest_period(period, defaults))
    return and_(since < now - timedelta(days=MIN_DAYS[period]), since < literal(now) - days)


def _longest_period(period: Period, defaults: InactivityTimes) -> ColumnElement[int]:
    """Select the longest period among the person's utilities, or the default."""
    own = cast(Utility.chosen_inactivity[period].astext, Integer)
    utility_queries = (
        select(table.utility).where(table.person_id == Person.person_id).correlate(Person)
        for table in (Membership, Staff)
    )
    longest: ScalarSelect[int] = (
        select(func.max(func.coalesce(own, _days_of(period, defaults))))
        .where(or_(*(Utility.utility.in_(query) for query in utility_queries)))
        .correlate(Person)
        .scalar_subquery()
    )
    return func.coalesce(longest, _days_of(period, defaults))


def _days_of(period: Period, defaults: InactivityTimes) -> int:
    days: int = getattr(defaults, period)
    return days
