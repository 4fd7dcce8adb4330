"""Queries for notification preferences and pending digest items."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from functools import cache
from typing import Any

from sqlalchemy import Select, delete, func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db.planned import PLANNED
from services.chassis.messages import is_practice
from services.notify.contract.types.preferences import Wishes
from services.notify.delivery.model.preferences import Gathered, Preference
from services.notify.delivery.rules.daytime import Daytime
from services.notify.directory.model import Contact
from services.notify.directory.store import is_staff
from services.notify.settings import text_hours


def of(session: Session, people: Collection[str]) -> Mapping[str, Preference]:
    """Return the stored preferences of these people, by person id."""
    found = session.scalars(select(Preference).where(Preference.person_id.in_(people)))
    return {each.person_id: each for each in found}


def daytime_of(session: Session, person_id: str | None) -> Daytime | None:
    """Return the hours in which a person accepts SMS, or None if they have no preferences."""
    own = session.get(Preference, person_id) if person_id else None
    if own is None:
        return None
    return Daytime(own.quiet_until, own.quiet_from, working_days_only=own.quiet_days_off)


SMALL_OFFICE = 3


def wanting_new_work(session: Session, utility: str) -> Sequence[Contact]:
    """Return the staff who get a mail about new work. In a small office, that is the default."""
    return [] if is_practice(utility) else session.scalars(_select_wanting(utility)).all()


@cache
def _select_wanting(utility: str) -> Select[Contact]:
    staff = select(func.count()).where(is_staff(utility)).correlate(None).scalar_subquery()
    return (
        select(Contact)
        .outerjoin(Preference, Preference.person_id == Contact.person_id)
        .where(is_staff(utility), func.coalesce(Preference.new_work, staff <= SMALL_OFFICE))
        .order_by(Contact.person_id)
        .execution_options(**PLANNED)
    )


def put(session: Session, person_id: str, **values: Any) -> None:
    """Upsert the given preferences. Other fields retain their values or get the defaults."""
    first = {**defaults().model_dump(), "muted_cases": [], **values, "person_id": person_id}
    new = insert(Preference).values(first)
    session.execute(new.on_conflict_do_update(index_elements=["person_id"], set_=values))


def defaults() -> Wishes:
    """Return the default preferences, with the nearest to the site's hours that one can choose."""
    hours = text_hours()
    return Wishes(
        quiet_until=min(hours.texts_from_hour, 12), quiet_from=max(hours.texts_until_hour, 13)
    )


def add_digest_items(session: Session, rows: Sequence[Mapping[str, Any]]) -> None:
    """Store digest items, skipping duplicates."""
    if rows:
        session.execute(insert(Gathered).values(rows).on_conflict_do_nothing())


def take_due(session: Session, at: datetime) -> Sequence[Gathered]:
    """Remove and return the due digest items of one person at one utility, oldest first."""
    first = session.scalars(
        select(Gathered)
        .where(Gathered.due_at <= at)
        .order_by(Gathered.due_at, Gathered.id)
        .limit(1)
        .with_for_update(skip_locked=True)
    ).one_or_none()
    if first is None:
        return []
    theirs = (
        Gathered.person_id == first.person_id,
        Gathered.utility == first.utility,
        Gathered.due_at <= at,
    )
    taken = session.scalars(delete(Gathered).where(*theirs).returning(Gathered)).all()
    return sorted(taken, key=lambda each: each.id)


def erase(session: Session, person_id: str) -> None:
    """Delete a person's preferences."""
    session.execute(delete(Preference).where(Preference.person_id == person_id))


def lock_gathered(session: Session, person_id: str) -> Sequence[Gathered]:
    """Lock and return a person's digest items, due or not."""
    theirs = select(Gathered).filter_by(person_id=person_id).order_by(Gathered.id)
    return session.scalars(theirs.with_for_update()).all()
