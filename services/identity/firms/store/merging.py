"""Queries that merge one firm into another at a utility."""

from __future__ import annotations

from sqlalchemy import delete, select, update
from sqlalchemy.orm import Session

from services.identity.login.model.sessions import LoginSession
from services.identity.model.firms import (
    AddressBounce,
    AddressChange,
    ApiKey,
    FirmAtUtility,
    Qualification,
)
from services.identity.model.people import Invitation, Membership

MOVED_TABLES = (ApiKey, Invitation, Qualification)
"""Tables whose rows move to the surviving firm in a merge. Each has `firm_id` and `utility`."""
ENDED_TABLES = (AddressChange, AddressBounce)
"""Tables about the merged firm's email addresses, whose rows are deleted in a merge."""


def merge(session: Session, source: FirmAtUtility, into: FirmAtUtility) -> list[str]:
    """Move users, sessions and related rows to another firm; return the moved users' ids."""
    moved = _move_people(session, source, into)
    here = {"firm_id": source.firm_id, "utility": source.utility}
    for table in MOVED_TABLES:
        rows = update(table).filter_by(**here).values(firm_id=into.firm_id)
        session.execute(rows.execution_options(synchronize_session=False))
    for ended in ENDED_TABLES:
        session.execute(delete(ended).filter_by(**here))
    acting = update(LoginSession).filter_by(**here, ended_at=None).values(firm_id=into.firm_id)
    session.execute(acting.execution_options(synchronize_session=False))
    into.professions = sorted({*into.professions, *source.professions})
    if into.wanted_professions:
        into.wanted_professions = sorted({*into.wanted_professions, *source.professions})
    return moved


def _move_people(session: Session, source: FirmAtUtility, into: FirmAtUtility) -> list[str]:
    """Move memberships to the surviving firm.

    A member of both firms gets both sets of roles, and is locked out if locked out of either.
    """
    memberships = session.scalars(
        select(Membership)
        .filter_by(firm_id=source.firm_id, utility=source.utility)
        .order_by(Membership.person_id)
        .with_for_update()
    ).all()
    for membership in memberships:
        key = (membership.person_id, into.firm_id, into.utility)
        there = session.get(Membership, key)
        if there is None:
            there = Membership(person_id=key[0], firm_id=key[1], utility=key[2], roles=[])
            session.add(there)
        there.roles = sorted({*there.roles, *membership.roles})
        there.locked_at = there.locked_at or membership.locked_at
        there.locked_by_utility = there.locked_by_utility or membership.locked_by_utility
        session.delete(membership)
    session.flush()
    return [membership.person_id for membership in memberships]
