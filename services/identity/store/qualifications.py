"""Queries for firms' qualifications."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import Select, or_, select
from sqlalchemy.orm import Session

from services.identity.contract.errors import QualificationNotFound
from services.identity.domain.qualifications import REMINDERS
from services.identity.model.firms import FirmAtUtility, Qualification

Row = tuple[Qualification, FirmAtUtility]
MAX_ROWS = 100


def for_firm(session: Session, firm_id: str, utility: str) -> list[Row]:
    """Return a firm's qualifications at the utility, newest first."""
    query = _with_firm().where(Qualification.firm_id == firm_id, Qualification.utility == utility)
    return _rows(session, query.order_by(Qualification.qualification_id.desc()))


def waiting(session: Session, utility: str) -> list[Row]:
    """Return up to 100 qualifications awaiting review, oldest first."""
    query = _with_firm().where(Qualification.utility == utility, Qualification.state == "waiting")
    return _rows(session, query.order_by(Qualification.qualification_id).limit(MAX_ROWS))


def lock(session: Session, qualification_id: str, utility: str, firm_id: str = "") -> Row:
    """Lock and return a qualification with its firm. Raises QualificationNotFound."""
    query = _with_firm().where(
        Qualification.qualification_id == qualification_id, Qualification.utility == utility
    )
    if firm_id:
        query = query.where(Qualification.firm_id == firm_id)
    row = session.execute(query.with_for_update(of=Qualification)).one_or_none()
    if row is None:
        raise QualificationNotFound
    return row[0], row[1]


def valid_codes(session: Session, firm_id: str, utility: str, today: date) -> frozenset[str]:
    """Return the types of the firm's verified, unexpired qualifications at the utility."""
    codes = session.scalars(
        select(Qualification.type).where(
            Qualification.firm_id == firm_id,
            Qualification.utility == utility,
            Qualification.state == "verified",
            or_(Qualification.expires_on.is_(None), Qualification.expires_on >= today),
        )
    )
    return frozenset(codes)


def lock_expiring(session: Session, today: date) -> list[Row]:
    """Lock and return verified qualifications that expire soon and may need a reminder."""
    query = _with_firm().where(
        Qualification.state == "verified",
        Qualification.expires_on.between(today, today + timedelta(days=max(REMINDERS))),
        or_(Qualification.reminded.is_(None), Qualification.reminded > min(REMINDERS)),
        FirmAtUtility.status.in_(("waiting", "approved")),
    )
    ordered = query.order_by(Qualification.expires_on).limit(MAX_ROWS)
    return _rows(session, ordered.with_for_update(of=Qualification, skip_locked=True))


def _with_firm() -> Select[Qualification, FirmAtUtility]:
    return select(Qualification, FirmAtUtility).join(
        FirmAtUtility,
        (FirmAtUtility.firm_id == Qualification.firm_id)
        & (FirmAtUtility.utility == Qualification.utility),
    )


def _rows(session: Session, query: Select[Qualification, FirmAtUtility]) -> list[Row]:
    rows: Sequence[Row] = [(row[0], row[1]) for row in session.execute(query).all()]
    return list(rows)
