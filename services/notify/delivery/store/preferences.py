"""Queries for notification preferences and pending digest items."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import delete, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db.planned import run_planned
from services.chassis.messages import is_practice
from services.notify.contract.types.preferences import Wishes
from services.notify.delivery.model.preferences import Gathered, Preference
from services.notify.delivery.rules.daytime import Daytime
from services.notify.directory.store import FIND, Recipient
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


_NEW_WORK = """
WITH staff AS (
    SELECT contact.*, post FROM contact, jsonb_array_elements(posts) AS post
    WHERE active AND posts <> '[]' AND post ->> 'utility' = %(utility)s::text
)
SELECT 'person:' || person_id, language, email, '', person_id, true
FROM staff LEFT JOIN preference USING (person_id)
WHERE post -> 'roles' ?| %(roles)s::text[]
    AND coalesce(new_work, (SELECT count(*) FROM staff) <= %(small)s::integer)
ORDER BY person_id
"""
_NEW_CASE = f"""
SELECT true, * FROM ({_NEW_WORK}) AS staff UNION ALL SELECT false, * FROM ({FIND}) AS applicant
ORDER BY person_id
"""  # noqa: S608 - joins two constants
SMALL_OFFICE = 3


def wanting_new_work(session: Session, utility: str, *roles: str) -> list[Recipient]:
    """Return the staff with any of these roles who get a mail about new work."""
    if is_practice(utility):
        return []
    given = {"utility": utility, "roles": list(roles), "small": SMALL_OFFICE}
    return [Recipient(*row) for row in run_planned(session, _NEW_WORK, given)]


def of_new_case(
    session: Session, utility: str, person_id: str | None, firm_id: str
) -> tuple[list[Recipient], list[Recipient]]:
    """Return the contact person and the firm, and the caseworkers who get a mail about new work.

    It is one statement, since it runs for every case.
    """
    office = {"utility": utility, "roles": ["caseworker"], "small": SMALL_OFFICE}
    applicant = {"people": [person_id] if person_id else [], "firms": [firm_id]}
    rows = run_planned(session, _NEW_CASE, office | applicant)
    staff = [Recipient(*row) for is_staff, *row in rows if is_staff and not is_practice(utility)]
    return [Recipient(*row) for is_staff, *row in rows if not is_staff], staff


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
    """Delete a person's preferences and pending digest items."""
    session.execute(delete(Preference).where(Preference.person_id == person_id))
    session.execute(delete(Gathered).where(Gathered.person_id == person_id))
