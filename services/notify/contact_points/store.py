"""Queries for a utility's public contact points."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from sqlalchemy import select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.notify.contact_points.model import PublicContact

CHANGEABLE = ("name", "phone", "email", "hours", "changed_at", "removed")


def for_utility(session: Session, utility: str) -> Sequence[PublicContact]:
    """Return the utility's contact points, excluding removed ones."""
    return session.scalars(
        select(PublicContact).where(
            PublicContact.utility == utility, PublicContact.removed.is_(False)
        )
    ).all()


def lock(session: Session, utility: str, purpose: str) -> PublicContact | None:
    """Lock and return the contact point for a purpose, or None if it is missing or removed."""
    return session.scalars(
        select(PublicContact)
        .where(
            PublicContact.utility == utility,
            PublicContact.purpose == purpose,
            PublicContact.removed.is_(False),
        )
        .with_for_update()
    ).one_or_none()


def put(session: Session, **point: Any) -> None:
    """Insert or update a contact point."""
    fresh = insert(PublicContact).values(point)
    session.execute(
        fresh.on_conflict_do_update(
            index_elements=["utility", "purpose"],
            set_={name: fresh.excluded[name] for name in CHANGEABLE},
        )
    )


def configure(session: Session, **point: Any) -> bool:
    """Upsert a configured contact point unless it was edited in the portal; return True if
    stored.
    """
    fresh = insert(PublicContact).values({**point, "changed_at": None, "removed": False})
    stored = session.execute(
        fresh.on_conflict_do_update(
            index_elements=["utility", "purpose"],
            set_={name: fresh.excluded[name] for name in CHANGEABLE},
            where=PublicContact.changed_at.is_(None),
        ).returning(PublicContact.purpose)
    ).one_or_none()
    return stored is not None
