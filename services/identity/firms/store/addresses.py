"""Queries for firms' pending and bounced email addresses."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import delete, func, or_, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.identity.contract.errors import LinkExpired
from services.identity.contract.types.firm_profile import AddressPurpose
from services.identity.model.firms import AddressBounce, AddressChange, FirmAtUtility

COLUMNS: dict[AddressPurpose, str] = {
    "post": "email_post",
    "invoice": "email_invoice",
    "contact": "email_contact",
}
"""The `FirmAtUtility` column that holds the address for each purpose."""


def save_change(session: Session, change: AddressChange) -> None:
    """Store a pending address change, replacing any earlier one for the same purpose."""
    session.merge(change)


def drop_change(session: Session, known: FirmAtUtility, purpose: AddressPurpose) -> None:
    """Delete the firm's pending address change for a purpose."""
    session.execute(delete(AddressChange).filter_by(**_firm_key(known), purpose=purpose))


def changes(session: Session, known: FirmAtUtility, at: datetime) -> Sequence[AddressChange]:
    """Return the firm's unexpired pending address changes, ordered by purpose."""
    return session.scalars(
        select(AddressChange)
        .filter_by(**_firm_key(known))
        .where(AddressChange.expires_at > at)
        .order_by(AddressChange.purpose)
    ).all()


def lock_change(
    session: Session, known: FirmAtUtility, purpose: AddressPurpose, at: datetime
) -> AddressChange:
    """Lock and return the pending address change for a purpose. Raises LinkExpired."""
    found = session.scalars(
        select(AddressChange)
        .filter_by(**_firm_key(known), purpose=purpose)
        .where(AddressChange.expires_at > at)
        .with_for_update()
    ).one_or_none()
    if found is None:
        raise LinkExpired
    return found


def bounces(session: Session, known: FirmAtUtility) -> Sequence[AddressBounce]:
    """Return the firm's bounced addresses, ordered by purpose."""
    return session.scalars(
        select(AddressBounce).filter_by(**_firm_key(known)).order_by(AddressBounce.purpose)
    ).all()


def mark_bounced(session: Session, email: str, utility: str, at: datetime) -> int:
    """Flag an address as bounced wherever the utility's firms use it; return the number of uses."""
    columns = [getattr(FirmAtUtility, name) for name in COLUMNS.values()]
    users = session.scalars(
        select(FirmAtUtility).where(
            FirmAtUtility.utility == utility,
            or_(*(func.lower(column) == email.lower() for column in columns)),
        )
    ).all()
    uses = [
        {**_firm_key(known), "purpose": purpose, "email": email, "at": at}
        for known in users
        for purpose, column in COLUMNS.items()
        if (getattr(known, column) or "").lower() == email.lower()
    ]
    if uses:
        session.execute(insert(AddressBounce).values(uses).on_conflict_do_nothing())
    return len(uses)


def clear_bounce(session: Session, known: FirmAtUtility, purpose: AddressPurpose) -> None:
    session.execute(delete(AddressBounce).filter_by(**_firm_key(known), purpose=purpose))


def purge_expired(session: Session, at: datetime) -> int:
    """Delete expired address changes that were never verified."""
    gone = delete(AddressChange).where(AddressChange.expires_at < at)
    return len(session.execute(gone.returning(AddressChange.firm_id)).all())


def _firm_key(known: FirmAtUtility) -> dict[str, str]:
    return {"firm_id": known.firm_id, "utility": known.utility}
