"""Queries for a utility's staff and their lost-phone requests."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import Select, delete, exists, func, select
from sqlalchemy.orm import Session

from services.chassis.db import moving_lists
from services.identity.contract.errors import ReleaseNotFound, UserNotFound
from services.identity.contract.operations.staff import ListStaff
from services.identity.model.people import Person, PhoneRelease, Staff
from services.identity.store.users import contains_text, shares_mobile


@dataclass(frozen=True)
class StaffMember:
    """A staff member: the person, their staff row and whether their mobile number is shared."""

    person: Person
    staff: Staff
    mobile_shared: bool


def page(session: Session, utility: str, wanted: ListStaff) -> tuple[list[StaffMember], str | None]:
    """Return a page of staff ordered by name and id, and the next cursor."""
    query = _staff_query(utility)
    if wanted.q:
        query = query.where(contains_text(wanted.q, Person.name, Person.email))
    if wanted.person_id:
        query = query.where(Staff.person_id == wanted.person_id)
    if wanted.role:
        query = query.where(Staff.roles.contains([wanted.role]))
    if wanted.state:
        locked = Staff.locked_at.is_not(None) | ~Person.active
        query = query.where(locked if wanted.state == "locked" else ~locked)
    rows, cursor = moving_lists.page(
        session,
        wanted,
        query,
        by=Person.name,
        ids=[Person.person_id],
        moved=moving_lists.written(Person),
        limit=wanted.limit,
    )
    return [StaffMember(*row) for row in rows], cursor


def lock_member(session: Session, person_id: str, utility: str) -> StaffMember:
    """Lock and return a person's staff position. Raises UserNotFound."""
    row = session.execute(
        _staff_query(utility)
        .where(Staff.person_id == person_id)
        .with_for_update(of=[Person, Staff])
        .execution_options(populate_existing=True)
    ).one_or_none()
    if row is None:
        raise UserNotFound
    person, staff, shared = row
    return StaffMember(person, staff, shared)


def is_staff(session: Session, email: str, utility: str) -> bool:
    """Return whether the address belongs to one of the utility's staff, locked or not."""
    return bool(
        session.scalar(
            select(
                exists().where(
                    Person.person_id == Staff.person_id,
                    func.lower(Person.email) == email.lower(),
                    Staff.utility == utility,
                )
            )
        )
    )


def utilities_of(session: Session, person_id: str) -> list[str]:
    """Return the utilities where a person is staff, locked or not."""
    return list(
        session.scalars(
            select(Staff.utility).where(Staff.person_id == person_id).order_by(Staff.utility)
        )
    )


def is_staff_anywhere(session: Session, person_id: str) -> bool:
    """Return whether a person is staff at any utility, locked or not."""
    return bool(session.scalar(select(exists().where(Staff.person_id == person_id))))


def administrators(session: Session, utility: str) -> set[str]:
    """Return the ids of the utility's active, unlocked administrators."""
    found = session.scalars(
        select(Staff.person_id)
        .join(Person, Person.person_id == Staff.person_id)
        .where(
            Staff.utility == utility,
            Staff.roles.contains(["administrator"]),
            Staff.locked_at.is_(None),
            Person.active,
        )
    )
    return set(found)


def _staff_query(utility: str) -> Select[Person, Staff, bool]:
    return (
        select(Person, Staff, shares_mobile())
        .join(Staff, Staff.person_id == Person.person_id)
        .where(Staff.utility == utility)
    )


def waiting_phone_releases(
    session: Session, utility: str, at: datetime
) -> list[tuple[PhoneRelease, str]]:
    """Return the utility's pending lost-phone requests with the owners' names, oldest first."""
    rows = session.execute(
        select(PhoneRelease, Person.name)
        .join(Person, Person.person_id == PhoneRelease.person_id)
        .where(
            PhoneRelease.utility == utility,
            PhoneRelease.confirmed_at.is_(None),
            PhoneRelease.expires_at > at,
        )
        .order_by(PhoneRelease.release_id)
    ).all()
    return [(release, name) for release, name in rows]


def lock_phone_release(
    session: Session, release_id: str, utility: str, at: datetime
) -> PhoneRelease:
    """Lock and return a pending lost-phone request. Raises ReleaseNotFound."""
    found = session.scalars(
        select(PhoneRelease)
        .where(
            PhoneRelease.release_id == release_id,
            PhoneRelease.utility == utility,
            PhoneRelease.confirmed_at.is_(None),
            PhoneRelease.expires_at > at,
        )
        .with_for_update()
        .execution_options(populate_existing=True)
    ).one_or_none()
    if found is None:
        raise ReleaseNotFound
    return found


def delete_waiting_phone_releases(session: Session, person_id: str) -> None:
    """Delete the unconfirmed lost-phone requests about a person."""
    waiting = PhoneRelease.person_id == person_id, PhoneRelease.confirmed_at.is_(None)
    session.execute(delete(PhoneRelease).where(*waiting))


def purge_phone_releases(session: Session, at: datetime) -> int:
    """Delete expired lost-phone requests. Their audit log entries remain."""
    gone = delete(PhoneRelease).where(PhoneRelease.expires_at < at)
    return len(session.execute(gone.returning(PhoneRelease.release_id)).all())


def list_phone_releases_by(session: Session, person_id: str) -> list[PhoneRelease]:
    """Return the unconfirmed lost-phone requests that an administrator has made."""
    return list(
        session.scalars(select(PhoneRelease).filter_by(asked_by=person_id, confirmed_at=None))
    )
