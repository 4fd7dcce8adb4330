"""Queries for practice sandboxes and their contents."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import func, or_, select, update
from sqlalchemy.orm import Session

from services.chassis.db.erasing import erase_practice
from services.identity.model.base import Base
from services.identity.model.firms import ApiKey, FirmAtUtility
from services.identity.model.people import Membership, Person, Staff
from services.identity.model.practice import Practice

BATCH_SIZE = 10


def lock_of(session: Session, owner_id: str) -> Practice | None:
    """Lock and return a user's active sandbox, or None."""
    return session.scalars(
        select(Practice)
        .where(Practice.owner_id == owner_id, Practice.ended_at.is_(None))
        .with_for_update()
    ).one_or_none()


def owner_of(session: Session, utility: str) -> str:
    """Return the id of the user who owns the sandbox utility."""
    return session.get_one(Practice, utility).owner_id


def list_begun(session: Session, owner_id: str, *, since: datetime) -> Sequence[datetime]:
    """Return the start times of all a user's sandboxes after `since`, earliest first."""
    begun = select(Practice.began_at).where(
        Practice.owner_id == owner_id, Practice.began_at > since
    )
    return session.scalars(begun.order_by(Practice.began_at)).all()


def count(session: Session, came_from: str) -> int:
    """Count the active sandboxes of users from the utility `came_from`."""
    going_on = Practice.came_from == came_from, Practice.ended_at.is_(None)
    return session.scalar(select(func.count()).select_from(Practice).where(*going_on)) or 0


def lock_active(
    session: Session, *, came_from: str = "", begun_before: datetime | None = None
) -> Sequence[Practice]:
    """Lock and return active sandboxes: all from one utility, or a batch of older ones."""
    query = select(Practice).where(Practice.ended_at.is_(None)).with_for_update(skip_locked=True)
    if came_from:
        query = query.where(Practice.came_from == came_from)
    if begun_before:
        query = query.where(Practice.began_at < begun_before).limit(BATCH_SIZE)
    return session.scalars(query).all()


def lock_ended(session: Session, before: datetime) -> Practice | None:
    """Lock and return the oldest sandbox that ended before `before`, or None."""
    return session.scalars(
        select(Practice)
        .where(Practice.ended_at < before)
        .order_by(Practice.ended_at)
        .limit(1)
        .with_for_update(skip_locked=True)
    ).one_or_none()


def people_in(session: Session, practice: Practice) -> list[Person]:
    """Return the fictional people of a sandbox."""
    queries = (
        select(table.person_id).where(table.utility == practice.utility)
        for table in (Membership, Staff)
    )
    return list(session.scalars(select(Person).where(or_(*map(Person.person_id.in_, queries)))))


def players_of(session: Session, owner_id: str) -> list[tuple[Person, str]]:
    """Return the owner's account and the utility of each sandbox, ended or not."""
    found = select(Person, Practice.utility).join(Practice, Practice.player_id == Person.person_id)
    return [(row[0], row[1]) for row in session.execute(found.where(Practice.owner_id == owner_id))]


def end_api_keys(session: Session, practice: Practice) -> None:
    """End the API keys that were created in a sandbox, at the time when it ended."""
    live = update(ApiKey).filter_by(utility=practice.utility, ended_at=None)
    session.execute(live.values(ended_at=practice.ended_at))


def erase(session: Session, utility: str, people: Sequence[str]) -> None:
    """Delete a sandbox's utility with its firms and people."""
    firms = session.scalars(select(FirmAtUtility.firm_id).where(FirmAtUtility.utility == utility))
    erase_practice(session, Base.metadata, utility, firm_id=firms.all(), person_id=people)
