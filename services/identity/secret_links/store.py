"""Queries for wall displays."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import ScreenNotFound
from services.identity.secret_links.model import Screen


def secret_hash(secret: str) -> str:
    """Return the hash under which a wall display's secret is stored."""
    return keyed_hash("screen", secret)


def list_of(session: Session, utility: str) -> Sequence[Screen]:
    """Return a utility's wall displays, ordered by name."""
    found = select(Screen).where(Screen.utility == utility)
    return session.scalars(found.order_by(Screen.name, Screen.screen_id)).all()


def get_by_secret(session: Session, secret: str, utility: str) -> Screen:
    """Return the utility's wall display with this secret. Raises ScreenNotFound."""
    known = select(Screen).where(Screen.secret_hash == secret_hash(secret))
    screen = session.scalars(known.where(Screen.utility == utility)).one_or_none()
    if screen is None:
        raise ScreenNotFound
    return screen
