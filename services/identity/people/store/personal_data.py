"""Collection and deletion of all data stored about one person."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import SQLColumnExpression, delete, func, or_, select, update
from sqlalchemy.orm import Session

from services.chassis.db.tables import Audit, Outbox
from services.chassis.db.tidying import EVENT_RETENTION
from services.identity.login.model.factors import (
    AnsattportenLink,
    Passkey,
    PasswordReset,
    RecoveryCode,
    ResetRequest,
    Totp,
)
from services.identity.login.model.sessions import LoginSession, ProviderAccount
from services.identity.login.store import factors
from services.identity.model.firms import Firm, FirmAtUtility
from services.identity.model.limits import Guard
from services.identity.model.people import (
    CalendarAddress,
    Invitation,
    KnownDevice,
    Membership,
    Person,
    PhoneRelease,
    Registration,
    Staff,
)

MAX_ENTRIES = 1000
FACTORS: dict[str, Any] = {
    "totp": Totp,
    "passkey": Passkey,
    "recovery": RecoveryCode,
    "ansattporten": AnsattportenLink,
}
BATCH_SIZE = 100


@dataclass(frozen=True)
class PersonalData:
    """The database rows that hold a person's data."""

    memberships: list[tuple[Membership, str, str]]
    """Each firm membership with the firm's name and organisation number."""
    positions: Sequence[Staff]
    sessions: Sequence[LoginSession]
    invitations: Sequence[Invitation]
    calendars: Sequence[CalendarAddress]
    factors: list[str]
    audit_entries: Sequence[Audit]


def collect(session: Session, person: Person) -> PersonalData:
    """Load all data stored about a person, for export."""
    own = person.person_id
    invited = or_(
        func.lower(Invitation.email) == person.email.lower(), Invitation.invited_by == own
    )
    return PersonalData(
        memberships=_memberships(session, own),
        positions=session.scalars(select(Staff).where(Staff.person_id == own)).all(),
        sessions=session.scalars(
            select(LoginSession)
            .where(LoginSession.person_id == own)
            .order_by(LoginSession.opened_at.desc())
        ).all(),
        invitations=session.scalars(
            select(Invitation).where(invited).order_by(Invitation.invitation_id.desc())
        ).all(),
        calendars=session.scalars(
            select(CalendarAddress)
            .where(CalendarAddress.person_id == own)
            .order_by(CalendarAddress.made_at)
        ).all(),
        factors=[
            name
            for name, table in FACTORS.items()
            if session.scalar(select(func.count()).where(table.person_id == own))
        ],
        audit_entries=session.scalars(
            select(Audit)
            .where(Audit.chain == f"person:{own}")
            .order_by(Audit.position.desc())
            .limit(MAX_ENTRIES)
        ).all(),
    )


def _memberships(session: Session, person_id: str) -> list[tuple[Membership, str, str]]:
    rows = session.execute(
        select(Membership, FirmAtUtility.name, Firm.orgnr)
        .join(
            FirmAtUtility,
            (FirmAtUtility.firm_id == Membership.firm_id)
            & (FirmAtUtility.utility == Membership.utility),
        )
        .join(Firm, Firm.firm_id == Membership.firm_id)
        .where(Membership.person_id == person_id)
        .order_by(Membership.utility, FirmAtUtility.name)
    ).all()
    return [(membership, name, orgnr) for membership, name, orgnr in rows]


def erase(session: Session, person: Person) -> None:
    """Delete a person's memberships, factors, devices and invitations; anonymise the rest."""
    person_id, email = person.person_id, person.email.lower()
    factors.remove_all(session, person_id)
    for table in (
        Membership,
        Staff,
        CalendarAddress,
        KnownDevice,
        PasswordReset,
        PhoneRelease,
        ProviderAccount,
    ):
        session.execute(delete(table).where(table.person_id == person_id))
    for written in (Invitation, Registration, ResetRequest):
        session.execute(delete(written).where(func.lower(written.email) == email))
    session.execute(delete(Guard).where(Guard.subject.endswith(f":{person_id}")))
    session.execute(
        update(LoginSession).where(LoginSession.person_id == person_id).values(device="")
    )
    session.execute(
        update(Invitation).where(Invitation.invited_by == person_id).values(inviter_name="–")
    )


def scrub_events(session: Session, person_id: str, email: str) -> None:
    """Clear the payload of published outbox events about the person or addressed to `email`."""
    address = func.lower(Outbox.data["email"].astext) == email.lower()
    session.execute(
        update(Outbox)
        .where(or_(Outbox.aggregate == person_id, address), Outbox.published_at.is_not(None))
        .values(data={})
    )


def scrub_late_events(session: Session, at: datetime) -> int:
    """Clear outbox events about a person published after their erasure; return the count."""
    lately = select(Person.person_id).where(Person.erased_at > at - EVENT_RETENTION)
    late = Outbox.aggregate.in_(lately), Outbox.published_at.is_not(None), Outbox.data != {}
    emptied = session.execute(update(Outbox).where(*late).values(data={}).returning(Outbox.id))
    return len(emptied.all())


def utility_of(session: Session, person_id: str) -> str:
    """Return any utility where the person has a membership, or an empty string."""
    for table in (Membership, Staff):
        found = session.scalar(
            select(table.utility).where(table.person_id == person_id).order_by(table.utility)
        )
        if found:
            return found
    return ""


def lock_people(session: Session, *which: SQLColumnExpression[bool]) -> list[Person]:
    """Lock and return a batch of non-erased people who match the conditions."""
    query = select(Person).where(Person.erased_at.is_(None), *which).order_by(Person.person_id)
    query = query.limit(BATCH_SIZE).with_for_update(skip_locked=True)
    return list(session.scalars(query.execution_options(populate_existing=True)))
