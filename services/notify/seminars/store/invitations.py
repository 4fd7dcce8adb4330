"""Queries for the firms to invite to a seminar, and for opt-outs."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, delete, or_, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.notify.delivery.store import deliveries
from services.notify.directory import store as contacts
from services.notify.directory.model import FirmContact
from services.notify.seminars.model import Seminar, SeminarOptOut, SeminarSignUp, SeminarSlot


def to_invite(
    session: Session,
    seminar: Seminar,
    slots: Sequence[SeminarSlot],
    sign_ups: Sequence[SeminarSignUp],
) -> list[str]:
    """Return the approved firms of the slots' professions that are still to be invited.

    Firms that were invited, signed up or opted out are excluded. Firms with unknown professions are
    included.
    """
    found = select(FirmContact.firm_id).where(*_wants_mail(seminar.utility))
    if all(slot.professions for slot in slots):
        wanted = {code for slot in slots for code in slot.professions}
        has_one = (FirmContact.professions.contains([code]) for code in sorted(wanted))
        found = found.where(or_(FirmContact.professions == [], *has_one))
    known = {*invited(session, seminar), *(each.firm_id for each in sign_ups)}
    return sorted({*session.scalars(found.where(FirmContact.email != ""))} - known)


def unanswered(
    session: Session,
    seminar: Seminar,
    sign_ups: Sequence[SeminarSignUp],
    invited_before: datetime,
) -> list[str]:
    """Return the firms invited before `invited_before` that have neither signed up nor opted
    out.
    """
    requested = invited(session, seminar, before=invited_before)
    silent = {*requested} - {each.firm_id for each in sign_ups}
    found = select(FirmContact.firm_id).where(
        *_wants_mail(seminar.utility), FirmContact.firm_id.in_(silent)
    )
    return sorted(session.scalars(found))


def _wants_mail(utility: str) -> tuple[ColumnElement[bool], ...]:
    """Return SQL conditions for the utility's approved firms that have not opted out."""
    said_no = select(SeminarOptOut.firm_id).where(SeminarOptOut.utility == utility)
    return contacts.is_approved_firm(utility), FirmContact.firm_id.not_in(said_no)


def cause(seminar: Seminar) -> str:
    """Return the deduplication key prefix that all of a seminar's invitation deliveries share."""
    return f"seminar_invitation:{seminar.seminar_id}:"


def invited(
    session: Session, seminar: Seminar, *, before: datetime | None = None
) -> Collection[str]:
    """Return the ids of the invited firms, optionally only those invited before `before`."""
    keys = deliveries.notified_keys(session, [cause(seminar)], before=before)
    return {key.removeprefix("firm:") for key in keys}


def has_opted_out(session: Session, utility: str, firm_id: str) -> bool:
    return session.get(SeminarOptOut, (utility, firm_id)) is not None


def opt_out(session: Session, utility: str, firm_id: str) -> None:
    """Opt a firm out of invitations; idempotent."""
    firm = {"utility": utility, "firm_id": firm_id}
    session.execute(insert(SeminarOptOut).values(firm).on_conflict_do_nothing())


def opt_in(session: Session, utility: str, firm_id: str) -> None:
    """Remove a firm's opt-out from invitations."""
    session.execute(
        delete(SeminarOptOut).where(
            SeminarOptOut.utility == utility, SeminarOptOut.firm_id == firm_id
        )
    )
