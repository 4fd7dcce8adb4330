"""Queries for pending mobile number changes, at most one per person."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.ids import new_id
from services.identity.contract.errors import CodeExpired
from services.identity.login.model.factors import MobileChange
from services.identity.people.rules.lifetimes import MOBILE_CHANGE


def begin(session: Session, person_id: str, mobile: str, at: datetime) -> str:
    """Store a pending mobile number, replacing any earlier one; return the change's id."""
    fresh = {"change_id": new_id(), "mobile": mobile, "expires_at": at + MOBILE_CHANGE}
    session.execute(
        insert(MobileChange)
        .values(person_id=person_id, **fresh)
        .on_conflict_do_update(index_elements=["person_id"], set_=fresh)
    )
    return str(fresh["change_id"])


def get_pending(session: Session, person_id: str, at: datetime) -> MobileChange:
    """Return the person's pending mobile change. Raises CodeExpired if there is none."""
    found = session.scalars(
        select(MobileChange)
        .where(MobileChange.person_id == person_id, MobileChange.expires_at > at)
        .execution_options(populate_existing=True)
    ).one_or_none()
    if found is None:
        raise CodeExpired
    return found


def end(session: Session, person_id: str) -> None:
    """Delete the person's pending mobile change."""
    session.execute(delete(MobileChange).where(MobileChange.person_id == person_id))


def purge_expired(session: Session, at: datetime) -> int:
    gone = delete(MobileChange).where(MobileChange.expires_at < at)
    return len(session.execute(gone.returning(MobileChange.person_id)).all())
