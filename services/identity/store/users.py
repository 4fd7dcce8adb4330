"""Queries for listing, searching and locking firm users."""

from __future__ import annotations

from dataclasses import dataclass

from sqlalchemy import (
    ColumnElement,
    Select,
    SQLColumnExpression,
    exists,
    func,
    or_,
    select,
    text,
)
from sqlalchemy.orm import Session, aliased

from services.chassis.db import moving_lists
from services.chassis.db.tables import Audit
from services.identity.contract.errors import UserNotFound
from services.identity.contract.operations.users import ListUsers
from services.identity.model.firms import FirmAtUtility
from services.identity.model.people import Membership, Person

_ESCAPE = "\\"


@dataclass(frozen=True)
class FirmUser:
    """A firm's user at a utility: the person, their membership and the firm."""

    person: Person
    membership: Membership
    firm: FirmAtUtility
    mobile_shared: bool
    """Whether another account has the same mobile number."""


def shares_mobile() -> ColumnElement[bool]:
    """Build the SQL condition that another account has the person's mobile number."""
    other = aliased(Person)
    return exists().where(other.mobile == Person.mobile, other.person_id != Person.person_id)


def contains_text(q: str, *columns: SQLColumnExpression[str]) -> ColumnElement[bool]:
    """Build the SQL condition that any of the columns contains `q`, ignoring case and accents."""
    for special in (_ESCAPE, "%", "_"):
        q = q.replace(special, _ESCAPE + special)
    pattern = func.concat("%", func.folded(q), "%")
    return or_(*(func.folded(column).like(pattern, escape=_ESCAPE) for column in columns))


def page(session: Session, utility: str, wanted: ListUsers) -> tuple[list[FirmUser], str | None]:
    """Return a page of firm users ordered by name, id and firm, and the next cursor."""
    query = _users_query(utility)
    if wanted.q:
        columns = (Person.name, Person.email, FirmAtUtility.name)
        query = query.where(contains_text(wanted.q, *columns))
    if wanted.firm_id:
        query = query.where(Membership.firm_id == wanted.firm_id)
    if wanted.person_id:
        query = query.where(Membership.person_id == wanted.person_id)
    if wanted.role:
        query = query.where(Membership.roles.contains([wanted.role]))
    if wanted.state:
        locked = Membership.locked_at.is_not(None) | ~Person.active
        query = query.where(locked if wanted.state == "locked" else ~locked)
    rows, cursor = moving_lists.page(
        session,
        wanted,
        query,
        by=Person.name,
        ids=[Person.person_id, Membership.firm_id],
        moved=moving_lists.written(Person),
        limit=wanted.limit,
    )
    return [FirmUser(*row) for row in rows], cursor


def lock_member(session: Session, person_id: str, firm_id: str, utility: str) -> FirmUser:
    """Lock and return a person's membership of a firm. Raises UserNotFound."""
    row = session.execute(
        _users_query(utility)
        .where(Membership.person_id == person_id, Membership.firm_id == firm_id)
        .with_for_update(of=[Person, Membership])
        .execution_options(populate_existing=True)
    ).one_or_none()
    if row is None:
        raise UserNotFound
    person, membership, firm, shared = row
    return FirmUser(person, membership, firm, shared)


def is_member(session: Session, email: str, firm_id: str, utility: str) -> bool:
    """Return whether the address belongs to one of the firm's users, locked or not."""
    return bool(
        session.scalar(
            select(
                exists().where(
                    Person.person_id == Membership.person_id,
                    func.lower(Person.email) == email.lower(),
                    Membership.firm_id == firm_id,
                    Membership.utility == utility,
                )
            )
        )
    )


def administrators(session: Session, firm_id: str, utility: str) -> set[str]:
    """Return the ids of the firm's active, unlocked administrators."""
    found = session.scalars(
        select(Membership.person_id)
        .join(Person, Person.person_id == Membership.person_id)
        .where(
            Membership.firm_id == firm_id,
            Membership.utility == utility,
            Membership.roles.contains(["firm_admin"]),
            Membership.locked_at.is_(None),
            Person.active,
        )
    )
    return set(found)


def memberships_of(session: Session, person_id: str) -> list[tuple[str, str]]:
    """Return the (firm id, utility) of a person's memberships, locked or not, in order."""
    rows = session.execute(
        select(Membership.firm_id, Membership.utility)
        .where(Membership.person_id == person_id)
        .order_by(Membership.firm_id, Membership.utility)
    ).all()
    return [(firm_id, utility) for firm_id, utility in rows]


def lock_administration(session: Session, scope: str) -> None:
    """Wait for the advisory lock that serialises administrator changes in one firm or utility."""
    session.execute(
        text("SELECT pg_advisory_xact_lock(hashtextextended(:key, 0))"),
        {"key": f"administrators:{scope}"},
    )


def mobile_in_use(session: Session, mobile: str, *, but: str = "") -> bool:
    """Return whether any account other than `but` has this mobile number."""
    return bool(
        session.scalar(select(exists().where(Person.mobile == mobile, Person.person_id != but)))
    )


def _users_query(utility: str) -> Select[Person, Membership, FirmAtUtility, bool]:
    return (
        select(Person, Membership, FirmAtUtility, shares_mobile())
        .join(Membership, Membership.person_id == Person.person_id)
        .join(
            FirmAtUtility,
            (FirmAtUtility.firm_id == Membership.firm_id)
            & (FirmAtUtility.utility == Membership.utility),
        )
        .where(Membership.utility == utility)
    )


def has_left(session: Session, person_id: str, firm_id: str, utility: str) -> bool:
    """Return whether the audit log shows that the person left the firm, or was removed from it."""
    entries = select(Audit.facts).filter_by(chain=f"person:{person_id}", utility=utility)
    own = (each for each in session.scalars(entries) if each.get("firm_id") == firm_id)
    return any(each.get("what") in ("removed", "left") for each in own)
