"""Queries for a person's known browsers, identified by a random device id in a cookie."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, exists, select, update
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.identity.model.people import KnownDevice
from services.identity.people.rules.lifetimes import KNOWN_DEVICE


def any_known(session: Session, person_id: str) -> bool:
    """Return whether the person has any known browser."""
    return bool(
        session.execute(select(exists().where(KnownDevice.person_id == person_id))).scalar_one()
    )


def is_known(session: Session, person_id: str, name: str) -> bool:
    """Return whether the person has used this browser before.

    An unknown person takes the same time.
    """
    known = exists().where(KnownDevice.person_id == person_id, KnownDevice.hash == _hash(name))
    return bool(session.scalar(select(known)))


def touch(session: Session, person_id: str, name: str, at: datetime) -> bool:
    """Update a known browser's last-seen time; return False if the browser is unknown."""
    found = session.execute(
        update(KnownDevice)
        .where(KnownDevice.person_id == person_id, KnownDevice.hash == _hash(name))
        .values(seen_at=at)
        .returning(KnownDevice.hash)
    ).scalar_one_or_none()
    return found is not None


def add(session: Session, person_id: str, name: str, at: datetime) -> None:
    """Add a browser to the person's known devices."""
    session.add(KnownDevice(person_id=person_id, hash=_hash(name), first_seen_at=at, seen_at=at))


def purge_expired(session: Session, at: datetime) -> int:
    """Delete known devices whose cookie has expired."""
    gone = delete(KnownDevice).where(KnownDevice.seen_at < at - KNOWN_DEVICE)
    return len(session.execute(gone.returning(KnownDevice.hash)).all())


def _hash(name: str) -> str:
    return keyed_hash("device", name)
