"""Queries for people, their firm memberships and their staff positions."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import bindparam, delete, exists, func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db.planned import PLANNED
from services.chassis.ids import new_id
from services.identity.contract.types.enums import Language
from services.identity.model.firms import Firm, FirmAtUtility
from services.identity.model.people import Membership, Person, Staff


@dataclass(frozen=True)
class FirmMembership:
    """A person's membership together with the firm's record and organisation number."""

    membership: Membership
    firm: FirmAtUtility
    orgnr: str


def find_by_email(session: Session, email: str) -> Person | None:
    """Return the person with this email address, ignoring case, or None."""
    return session.scalars(
        select(Person).where(func.lower(Person.email) == email.lower())
    ).one_or_none()


def get(session: Session, person_id: str) -> Person:
    """Return a person who is known to exist."""
    return session.scalars(select(Person).where(Person.person_id == person_id)).one()


def lock(session: Session, person_id: str) -> Person:
    """Reload and lock a person who is known to exist."""
    return session.scalars(
        select(Person)
        .where(Person.person_id == person_id)
        .with_for_update()
        .execution_options(populate_existing=True)
    ).one()


def create(
    session: Session,
    at: datetime,
    *,
    email: str,
    name: str,
    language: Language,
    person_id: str = "",
    mobile: str | None = None,
    password: str | None = None,
) -> Person:
    """Create an account. `mobile` must already be verified, and `password` is a hash."""
    person = Person(
        person_id=person_id or new_id(),
        name=name,
        email=email,
        mobile=mobile,
        mobile_changed_at=at if mobile else None,
        password=password,
        language=language,
        active=True,
        revision=0,
        created_at=at,
        introduced=[],
    )
    session.add(person)
    session.flush()
    return person


_FIRMS_OF = (
    select(Membership, FirmAtUtility, Firm.orgnr)
    .join(
        FirmAtUtility,
        (FirmAtUtility.firm_id == Membership.firm_id)
        & (FirmAtUtility.utility == Membership.utility),
    )
    .join(Firm, Firm.firm_id == Membership.firm_id)
    .where(Membership.person_id == bindparam("person_id"), Membership.locked_at.is_(None))
    .order_by(Membership.utility, FirmAtUtility.name, Membership.firm_id)
    .execution_options(**PLANNED)
)
_POSITIONS_OF = (
    select(Staff)
    .where(Staff.person_id == bindparam("person_id"), Staff.locked_at.is_(None))
    .order_by(Staff.utility)
    .execution_options(**PLANNED)
)


def firms_of(session: Session, person_id: str) -> list[FirmMembership]:
    """Return the person's unlocked firm memberships at all utilities, in a stable order."""
    rows = session.execute(_FIRMS_OF, {"person_id": person_id})
    return [FirmMembership(membership, firm, orgnr) for membership, firm, orgnr in rows]


def is_blocked_in_firm(session: Session, person_id: str) -> bool:
    """Return whether the person is locked out of any firm."""
    blocked = exists().where(Membership.person_id == person_id, Membership.locked_at.is_not(None))
    return bool(session.scalar(select(blocked)))


def positions_of(session: Session, person_id: str) -> Sequence[Staff]:
    """Return the person's unlocked staff positions, ordered by utility."""
    return session.scalars(_POSITIONS_OF, {"person_id": person_id}).all()


def roles_at(positions: Sequence[Staff], utility: str) -> list[str]:
    """Return the roles that these staff positions give at the utility."""
    return [
        role for position in positions if position.utility == utility for role in position.roles
    ]


_REFRESH = {"populate_existing": True}
"""A row that is already loaded must show its new roles to whatever publishes them."""


def join_firm(
    session: Session, person_id: str, firm_id: str, utility: str, roles: Sequence[str]
) -> None:
    """Create a firm membership with these roles, or replace the roles of an existing one."""
    session.execute(
        insert(Membership)
        .values(person_id=person_id, firm_id=firm_id, utility=utility, roles=list(roles))
        .on_conflict_do_update(
            index_elements=["person_id", "firm_id", "utility"], set_={"roles": list(roles)}
        )
        .returning(Membership),
        execution_options=_REFRESH,
    ).all()


def join_staff(session: Session, person_id: str, utility: str, roles: Sequence[str]) -> None:
    """Create a staff position with these roles, or replace the roles of an existing one."""
    session.execute(
        insert(Staff)
        .values(person_id=person_id, utility=utility, roles=list(roles))
        .on_conflict_do_update(index_elements=["person_id", "utility"], set_={"roles": list(roles)})
        .returning(Staff),
        execution_options=_REFRESH,
    ).all()


def leave_staff(session: Session, person_id: str, utility: str) -> None:
    """Delete the person's staff position at the utility."""
    session.execute(delete(Staff).where(Staff.person_id == person_id, Staff.utility == utility))


def members(session: Session, firm_id: str, utility: str) -> list[tuple[Person, list[str]]]:
    """Return a firm's users who can log in at a utility, with their roles, ordered by name."""
    rows = session.execute(
        select(Person, Membership.roles)
        .join(Membership, Membership.person_id == Person.person_id)
        .where(Membership.firm_id == firm_id, Membership.utility == utility)
        .where(Membership.locked_at.is_(None), Person.active)
        .order_by(Person.name, Person.person_id)
    ).all()
    return [(person, list(roles)) for person, roles in rows]


def remove_all_members(session: Session, firm_id: str, utility: str) -> list[str]:
    """Delete a firm's memberships at a utility, except the utility's locks; return whose."""
    return list(
        session.scalars(
            delete(Membership)
            .where(Membership.firm_id == firm_id, Membership.utility == utility)
            .where(~Membership.locked_by_utility)
            .returning(Membership.person_id)
        )
    )
