"""Queries for invitations."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, delete, exists, func, select, update
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import InvitationNotFound, LinkExpired
from services.identity.model.people import Invitation
from services.identity.store import guards

RETENTION = timedelta(days=90)
"""Retention of expired invitations, as a record of who invited whom."""


def token_hash(token: str) -> str:
    """Return the hash under which an invitation token is stored."""
    return keyed_hash("invitation", token)


def get_open(session: Session, token: str, at: datetime, *, lock: bool = True) -> Invitation:
    """Return the open invitation for a token. Raises LinkExpired and, if locking, TooManyTries."""
    if lock:
        guards.try_lock(session, f"invitation:{token_hash(token)}")
    query = select(Invitation).where(Invitation.token_hash == token_hash(token), *_is_open(at))
    if lock:
        query = query.with_for_update().execution_options(populate_existing=True)
    found = session.scalars(query).one_or_none()
    if found is None:
        raise LinkExpired
    return found


def lock(
    session: Session, invitation_id: str, utility: str, *, firm_id: str | None = None
) -> Invitation:
    """Lock and return an invitation at the utility, restricted to `firm_id` if given.

    Raises InvitationNotFound.
    """
    query = select(Invitation).where(
        Invitation.invitation_id == invitation_id, Invitation.utility == utility
    )
    if firm_id is not None:
        query = query.where(Invitation.firm_id == firm_id)
    found = session.scalars(
        query.with_for_update().execution_options(populate_existing=True)
    ).one_or_none()
    if found is None:
        raise InvitationNotFound
    return found


def page(
    session: Session, utility: str, firm_id: str | None, *, before: str, limit: int
) -> list[Invitation]:
    """Return a page of a firm's or the staff's invitations before the id `before`, newest first."""
    scope = Invitation.firm_id == firm_id if firm_id else Invitation.firm_id.is_(None)
    query = select(Invitation).where(Invitation.utility == utility, scope)
    if before:
        query = query.where(Invitation.invitation_id < before)
    return list(session.scalars(query.order_by(Invitation.invitation_id.desc()).limit(limit)))


def withdraw_to(
    session: Session, email: str, firm_id: str | None, utility: str, at: datetime
) -> list[str]:
    """Withdraw open invitations of an address to a firm or to the staff; return their ids."""
    scope = Invitation.firm_id == firm_id if firm_id else Invitation.firm_id.is_(None)
    to = func.lower(Invitation.email) == email.lower()
    return _withdraw(session, at, Invitation.utility == utility, scope, to)


def list_sent_by(session: Session, person_id: str, at: datetime) -> list[Invitation]:
    """Return the open invitations that a person has sent, at all utilities."""
    sent = select(Invitation).where(Invitation.invited_by == person_id, *_is_open(at))
    return list(session.scalars(sent.order_by(Invitation.invitation_id)))


def has_open(session: Session, email: str, at: datetime, *, staff: bool) -> bool:
    """Return whether the address has an open invitation to the staff (if `staff`) or to a firm."""
    scope = Invitation.firm_id.is_(None) if staff else Invitation.firm_id.is_not(None)
    to = func.lower(Invitation.email) == email.lower()
    return bool(session.scalar(select(exists().where(to, scope, *_is_open(at)))))


def mark_undelivered(session: Session, email: str, utility: str, at: datetime) -> None:
    """Mark open invitations that were sent to the address by `at` as bounced."""
    to = func.lower(Invitation.email) == email.lower()
    sent = Invitation.utility == utility, Invitation.sent_at <= at
    session.execute(update(Invitation).where(to, *sent, *_is_open(at)).values(undelivered_at=at))


def purge_expired(session: Session, at: datetime) -> int:
    """Delete invitations that expired over 90 days ago."""
    gone = delete(Invitation).where(Invitation.expires_at < at - RETENTION)
    return len(session.execute(gone.returning(Invitation.invitation_id)).all())


def clear_unverified_details(session: Session, at: datetime) -> int:
    """Clear the unverified name, mobile and password from expired invitations."""
    half = (
        update(Invitation)
        .where(Invitation.expires_at < at, Invitation.name.is_not(None))
        .values(name=None, mobile=None, password=None)
    )
    return len(session.execute(half.returning(Invitation.invitation_id)).all())


def _is_open(at: datetime) -> tuple[ColumnElement[bool], ...]:
    return (
        Invitation.accepted_at.is_(None),
        Invitation.withdrawn_at.is_(None),
        Invitation.expires_at > at,
    )


def _withdraw(session: Session, at: datetime, *which: ColumnElement[bool]) -> list[str]:
    return list(
        session.scalars(
            update(Invitation)
            .where(*which, *_is_open(at))
            .values(withdrawn_at=at)
            .returning(Invitation.invitation_id)
        )
    )
