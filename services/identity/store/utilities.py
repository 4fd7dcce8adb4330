"""The utilities of the installation."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import InstrumentedAttribute, Session

from services.identity.contract.errors import NoTraining, UnknownUtility
from services.identity.model.firms import Utility


def list_all(session: Session) -> Sequence[Utility]:
    """All of them; training comes last. Practices are nobody else's to know."""
    known = select(Utility).where(is_no_practice(Utility.utility))
    return session.scalars(known.order_by(Utility.training, Utility.name)).all()


def is_no_practice(utility: InstrumentedAttribute[str]) -> ColumnElement[bool]:
    """Only the codes of practices have a hyphen (`is_practice`)."""
    return ~utility.contains("-")


def get_training(session: Session) -> Utility:
    """The one for training, whose portals practices are at. Raises NoTraining."""
    training = next((each for each in list_all(session) if each.training), None)
    if training is None:
        raise NoTraining
    return training


def find(session: Session, utility: str, *, lock: bool = False) -> Utility | None:
    """The utility, locked when it is to be changed, or None."""
    return session.get(Utility, utility, with_for_update=lock or None)


def get(session: Session, utility: str, *, lock: bool = False) -> Utility:
    """The same. Raises UnknownUtility."""
    found = find(session, utility, lock=lock)
    if found is None:
        raise UnknownUtility
    return found
