"""Queries for login attempts that await their second factor."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, select, update
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import LoginExpired
from services.identity.login.model.sessions import LoginAttempt
from services.identity.model.base import LoginStage
from services.identity.store import guards


def secret_hash(secret: str) -> str:
    """Return the hash under which a pre-session cookie's secret is stored."""
    return keyed_hash("login-attempt", secret)


def proof_hash(attempt_id: str, token: str) -> str:
    """Return the stored hash of a mobile enrolment token, bound to one login attempt."""
    return keyed_hash("enrolment-proof", f"{attempt_id}:{token}")


def lock(
    session: Session, secret: str, at: datetime, *, next: LoginStage | None = None
) -> LoginAttempt:
    """Lock and return the active login attempt, optionally requiring the stage `next`.

    Raises LoginExpired, and TooManyTries if a concurrent request is using the same attempt.
    """
    guards.try_lock(session, f"attempt:{secret_hash(secret)}")
    found = session.scalars(
        select(LoginAttempt)
        .where(
            LoginAttempt.secret_hash == secret_hash(secret),
            LoginAttempt.expires_at > at,
            LoginAttempt.done_at.is_(None),
        )
        .with_for_update()
        .execution_options(populate_existing=True)
    ).one_or_none()
    if found is None or next not in (None, found.next):
        raise LoginExpired
    return found


def invalidate_all(session: Session, person_id: str, at: datetime) -> None:
    session.execute(
        update(LoginAttempt)
        .where(LoginAttempt.person_id == person_id, LoginAttempt.done_at.is_(None))
        .values(done_at=at)
    )


def purge_expired(session: Session, at: datetime) -> int:
    gone = delete(LoginAttempt).where(LoginAttempt.expires_at < at)
    return len(session.execute(gone.returning(LoginAttempt.attempt_id)).all())
