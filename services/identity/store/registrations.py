"""Queries for pending firm registrations."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, select
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import RegistrationNotFound
from services.identity.model.people import Registration
from services.identity.store import guards


def lock(session: Session, registration_id: str, at: datetime) -> Registration:
    """Lock and return an unexpired registration. Raises RegistrationNotFound.

    Raises TooManyTries if a concurrent request is using the same registration.
    """
    guards.try_lock(session, f"registration:{registration_id}")
    found = session.scalars(
        select(Registration)
        .where(Registration.registration_id == registration_id, Registration.expires_at > at)
        .with_for_update()
        .execution_options(populate_existing=True)
    ).one_or_none()
    if found is None:
        raise RegistrationNotFound
    return found


def get(session: Session, registration_id: str, at: datetime) -> Registration:
    """Return an unexpired registration without locking it. Raises RegistrationNotFound."""
    found = session.get(Registration, registration_id)
    if found is None or found.expires_at <= at:
        raise RegistrationNotFound
    return found


def link_hash(registration_id: str, token: str) -> str:
    """Return the hash under which a registration's emailed token is stored."""
    return keyed_hash("registration-link", f"{registration_id}:{token}")


def purge_expired(session: Session, at: datetime) -> int:
    """Delete registrations older than a day, completed or not."""
    gone = delete(Registration).where(Registration.expires_at < at)
    return len(session.execute(gone.returning(Registration.registration_id)).all())
