"""Queries for firms' qualifications."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import Select, bindparam, or_, select
from sqlalchemy.orm import Session

from services.chassis.db.planned import PLANNED, run_planned
from services.chassis.messages import Actor
from services.identity.contract.errors import QualificationNotFound
from services.identity.contract.types.qualifications import Applicant
from services.identity.firms.rules import REMINDERS
from services.identity.model.firms import FirmAtUtility, Qualification

Row = tuple[Qualification, FirmAtUtility]
MAX_ROWS = 100
_APPLICANT = """
SELECT (SELECT mobile FROM person WHERE person_id = %(person_id)s), (
    SELECT coalesce(json_agg(json_build_object(
        'type', type, 'number', number, 'holder', holder, 'issued_on', issued_on)
        ORDER BY issued_on DESC, qualification_id DESC), '[]')
    FROM qualification
    WHERE firm_id = %(firm_id)s AND utility = %(utility)s AND holder <> '' AND state <> 'refused'
        AND (expires_on IS NULL OR expires_on >= %(today)s))
"""


def for_firm(session: Session, firm_id: str, utility: str) -> list[Row]:
    """Return a firm's qualifications at the utility, newest first."""
    query = _with_firm().where(Qualification.firm_id == firm_id, Qualification.utility == utility)
    return _rows(session, query.order_by(Qualification.qualification_id.desc()))


def get_applicant(session: Session, actor: Actor, today: date) -> Applicant:
    """Return the actor's mobile number and their firm's personal certificates, newest first.

    Refused and expired certificates are omitted. Every new case runs this query.
    """
    requested = {"person_id": actor.user_id, "firm_id": actor.firm_id, "utility": actor.utility}
    [(mobile, certificates)] = run_planned(session, _APPLICANT, {**requested, "today": today})
    return Applicant(mobile=mobile, certificates=certificates)


def select_waiting(utility: str) -> Select[Qualification, FirmAtUtility]:
    return _with_firm().where(Qualification.utility == utility, Qualification.state == "waiting")


def waiting(session: Session, utility: str) -> list[Row]:
    """Return up to 100 qualifications awaiting review, oldest first."""
    query = select_waiting(utility)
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


_VALID_CODES = (
    select(Qualification.type)
    .where(
        Qualification.firm_id == bindparam("firm_id"),
        Qualification.utility == bindparam("utility"),
        Qualification.state == "verified",
        or_(Qualification.expires_on.is_(None), Qualification.expires_on >= bindparam("today")),
    )
    .execution_options(**PLANNED)
)


def valid_codes(session: Session, firm_id: str, utility: str, today: date) -> frozenset[str]:
    """Return the types of the firm's verified, unexpired qualifications at the utility."""
    requested = {"firm_id": firm_id, "utility": utility, "today": today}
    return frozenset(session.scalars(_VALID_CODES, requested))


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
