"""Queries for login sessions."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import (
    BindParameter,
    ColumnElement,
    bindparam,
    delete,
    func,
    select,
    update,
)
from sqlalchemy.orm import Session

from services.chassis.db.planned import PLANNED
from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import SessionEnded
from services.identity.contract.types.enums import Portal
from services.identity.login.model.sessions import LoginSession
from services.identity.model.people import Person
from services.identity.people.rules.lifetimes import SESSION

RETENTION = timedelta(days=30)
BATCH_SIZE = 200


def secret_hash(secret: str) -> str:
    """Return the hash under which a session cookie's secret is stored."""
    return keyed_hash("session", secret)


def is_active(at: datetime | BindParameter[datetime]) -> ColumnElement[bool]:
    """Build the SQL condition that a session has not ended, timed out or expired."""
    return (
        LoginSession.ended_at.is_(None)
        & (LoginSession.idle_until > at)
        & (LoginSession.ends_at > at)
    )


_BY_SECRET = (
    select(LoginSession, Person)
    .join(Person, Person.person_id == LoginSession.person_id)
    .where(
        LoginSession.secret_hash == bindparam("secret_hash"),
        LoginSession.portal == bindparam("portal"),
        is_active(bindparam("at")).is_(True),  # `IS TRUE` keeps the plan on the secret's index
        Person.active,
    )
    .execution_options(**PLANNED)
)


def get_by_secret(
    session: Session, secret: str, portal: Portal, at: datetime
) -> tuple[LoginSession, Person]:
    """Return the portal's active session with this secret, and its user. Raises SessionEnded."""
    requested = {"secret_hash": secret_hash(secret), "portal": portal, "at": at}
    row = session.execute(_BY_SECRET, requested).one_or_none()
    if row is None:
        raise SessionEnded
    return row[0], row[1]


def record_use(session: Session, row: LoginSession, at: datetime, idle_until: datetime) -> None:
    """Reset the idle timeout in one statement, which needs no transaction."""
    values = {"seen_at": at} | ({} if row.remembered else {"idle_until": idle_until})
    session.execute(update(LoginSession).filter_by(session_id=row.session_id).values(values))


def of_person(
    session: Session, person_id: str, at: datetime, *, vouched_by: str = ""
) -> Sequence[LoginSession]:
    """Return a person's active sessions, newest first, optionally from one utility's SSO only."""
    query = select(LoginSession).where(LoginSession.person_id == person_id, is_active(at))
    if vouched_by:
        query = query.where(LoginSession.vouched_by == vouched_by)
    return session.scalars(
        query.order_by(LoginSession.opened_at.desc(), LoginSession.session_id.desc())
    ).all()


def find(session: Session, person_id: str, session_id: str, at: datetime) -> LoginSession | None:
    """Return the person's active session with this id, or None (always for an API key)."""
    return session.scalars(
        select(LoginSession).where(
            LoginSession.session_id == session_id,
            LoginSession.person_id == person_id,
            is_active(at),
        )
    ).one_or_none()


def lock(session: Session, person_id: str, session_id: str, at: datetime) -> LoginSession:
    """Lock and return one of a person's active sessions. Raises SessionEnded."""
    found = session.scalars(
        select(LoginSession)
        .where(
            LoginSession.session_id == session_id,
            LoginSession.person_id == person_id,
            is_active(at),
        )
        .with_for_update()
        .execution_options(populate_existing=True)
    ).one_or_none()
    if found is None:
        raise SessionEnded
    return found


def limit_remembered(session: Session, utility: str, days: int, *, person_id: str = "") -> None:
    """Shorten the utility's remembered sessions, or one person's, to `days` from their login.

    With 0 days they become ordinary sessions. No session is extended, and one that is now overdue
    is rejected at its next check.
    """
    ordinary = SESSION["contractor"]
    total = timedelta(days=days) if days else ordinary.total
    ends_at = func.least(LoginSession.ends_at, LoginSession.opened_at + total)
    shorten = (
        update(LoginSession)
        .filter_by(utility=utility, remembered=True, ended_at=None)
        .values(
            remembered=days > 0,
            ends_at=ends_at,
            idle_until=ends_at if days else LoginSession.seen_at + ordinary.idle,
        )
        .execution_options(synchronize_session=False)
    )
    session.execute(shorten.filter_by(person_id=person_id) if person_id else shorten)


def lock_overdue(session: Session, at: datetime) -> Sequence[LoginSession]:
    """Lock and return expired sessions whose end has not been published yet."""
    return session.scalars(
        select(LoginSession)
        .where(
            LoginSession.ended_at.is_(None),
            (LoginSession.idle_until <= at) | (LoginSession.ends_at <= at),
        )
        .order_by(LoginSession.idle_until)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()


def purge_old(session: Session, at: datetime) -> int:
    """Delete ended sessions 30 days after their absolute expiry time."""
    gone = delete(LoginSession).where(
        LoginSession.ends_at < at - RETENTION, LoginSession.ended_at.is_not(None)
    )
    return len(session.execute(gone.returning(LoginSession.session_id)).all())
