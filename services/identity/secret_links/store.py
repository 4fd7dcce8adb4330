"""Screens that show the duty centre's board."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import ScreenNotFound
from services.identity.secret_links.model import Screen


def secret_hash(secret: str) -> str:
    """What is kept of an address."""
    return keyed_hash("screen", secret)


def list_of(session: Session, utility: str) -> Sequence[Screen]:
    """A utility's, by name."""
    found = select(Screen).where(Screen.utility == utility)
    return session.scalars(found.order_by(Screen.name, Screen.screen_id)).all()


def get_by_secret(session: Session, secret: str, utility: str) -> Screen:
    """Raises ScreenNotFound, also for another utility's."""
    known = select(Screen).where(Screen.secret_hash == secret_hash(secret))
    screen = session.scalars(known.where(Screen.utility == utility)).one_or_none()
    if screen is None:
        raise ScreenNotFound
    return screen
