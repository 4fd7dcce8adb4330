"""Queries for the installation's utilities."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import InstrumentedAttribute, Session

from services.identity.contract.errors import NoTraining, UnknownUtility
from services.identity.model.firms import Utility
from services.identity.people.rules.lifetimes import REMEMBERED_DEVICE


def list_all(session: Session) -> Sequence[Utility]:
    """Return all utilities by name, training last, excluding practice sandboxes."""
    known = select(Utility).where(is_no_practice(Utility.utility))
    return session.scalars(known.order_by(Utility.training, Utility.name)).all()


def is_no_practice(utility: InstrumentedAttribute[str]) -> ColumnElement[bool]:
    """Build the SQL condition that a utility is not a practice sandbox.

    Sandboxes are recognised by the hyphen in their utility code.
    """
    return ~utility.contains("-")


def get_training(session: Session) -> Utility:
    """Return the training utility, whose portals host the practice sandboxes. Raises NoTraining."""
    training = next((each for each in list_all(session) if each.training), None)
    if training is None:
        raise NoTraining
    return training


def find(session: Session, utility: str, *, lock: bool = False) -> Utility | None:
    """Return the utility, optionally locked, or None."""
    return session.get(Utility, utility, with_for_update=lock or None)


def get(session: Session, utility: str, *, lock: bool = False) -> Utility:
    """Return the utility, optionally locked. Raises UnknownUtility."""
    found = find(session, utility, lock=lock)
    if found is None:
        raise UnknownUtility
    return found


def remember_days(session: Session, utility: str, *, lock: bool = False) -> int:
    """Return the days for which the utility remembers a device; 0 if it does not.

    With `lock`, the period cannot be changed until the transaction ends.
    """
    query = select(Utility.chosen_remember_days).where(Utility.utility == utility)
    chosen = session.scalar(query.with_for_update(read=True) if lock else query)
    return REMEMBERED_DEVICE.days if chosen is None else chosen
