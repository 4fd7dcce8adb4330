"""Queries for queued password reset requests and single-use reset links."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import delete, exists, select, update
from sqlalchemy.orm import Session

from services.chassis.ids import new_id
from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import LinkExpired
from services.identity.contract.types.enums import Portal
from services.identity.login.model.factors import PasswordReset, ResetRequest
from services.identity.people.rules.lifetimes import PASSWORD_RESET
from services.identity.settings import identity_settings

BATCH_SIZE = 20


def enqueue(session: Session, email: str, portal: Portal, utility: str, at: datetime) -> None:
    """Queue a reset request, doing the same work for known and unknown addresses."""
    session.add(
        ResetRequest(request_id=new_id(), email=email, portal=portal, utility=utility, asked_at=at)
    )


def take_requests(session: Session) -> Sequence[ResetRequest]:
    """Remove the oldest reset requests from the queue and return them."""
    waiting = session.scalars(
        select(ResetRequest)
        .order_by(ResetRequest.request_id)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()
    for request in waiting:
        session.delete(request)
    return waiting


def has_new_link(session: Session, person_id: str, at: datetime) -> bool:
    """Return whether a reset link was sent so recently that the email may still be in transit."""
    made_after = at - timedelta(seconds=identity_settings().resend_seconds)
    recent = exists().where(
        PasswordReset.person_id == person_id,
        PasswordReset.used_at.is_(None),
        PasswordReset.expires_at > made_after + PASSWORD_RESET,
    )
    return bool(session.scalar(select(recent)))


def create_link(
    session: Session, person_id: str, utility: str, token: str, at: datetime
) -> datetime:
    """Store a reset link, invalidating the person's earlier ones; return its expiry time."""
    invalidate_links(session, person_id, at)
    expires_at = at + PASSWORD_RESET
    session.add(
        PasswordReset(
            token_hash=_hash(token), person_id=person_id, utility=utility, expires_at=expires_at
        )
    )
    return expires_at


def use(session: Session, token: str, at: datetime) -> PasswordReset:
    """Consume a reset link atomically and return it. Raises LinkExpired."""
    found = session.execute(
        update(PasswordReset)
        .where(
            PasswordReset.token_hash == _hash(token),
            PasswordReset.used_at.is_(None),
            PasswordReset.expires_at > at,
        )
        .values(used_at=at)
        .returning(PasswordReset)
    ).scalar_one_or_none()
    if found is None:
        raise LinkExpired
    return found


def invalidate_links(session: Session, person_id: str, at: datetime) -> None:
    session.execute(
        update(PasswordReset)
        .where(PasswordReset.person_id == person_id, PasswordReset.used_at.is_(None))
        .values(used_at=at)
    )


def purge_expired(session: Session, at: datetime) -> int:
    """Delete expired reset links."""
    gone = delete(PasswordReset).where(PasswordReset.expires_at < at)
    return len(session.execute(gone.returning(PasswordReset.token_hash)).all())


def _hash(token: str) -> str:
    return keyed_hash("password-reset", token)
