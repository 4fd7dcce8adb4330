"""Whom a seminar is for, and who has been invited."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, delete, or_, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.notify.delivery.store import deliveries
from services.notify.directory import store as contacts
from services.notify.directory.model import FirmContact, FirmStanding
from services.notify.directory.store import Recipient
from services.notify.seminars.model import Seminar, SeminarOptOut, SeminarSignUp, SeminarSlot


def to_invite(
    session: Session,
    seminar: Seminar,
    slots: Sequence[SeminarSlot],
    sign_ups: Sequence[SeminarSignUp],
) -> list[Recipient]:
    """Approved firms of the slots' professions who have neither had an invitation, nor signed up,
    nor said no to invitations. A firm whose professions nobody has told is asked too."""
    found = select(FirmContact.firm_id).where(*_wants_mail(seminar.utility))
    if all(slot.professions for slot in slots):
        wanted = {code for slot in slots for code in slot.professions}
        has_one = (FirmContact.professions.contains([code]) for code in sorted(wanted))
        found = found.where(or_(FirmContact.professions == [], *has_one))
    known = {*invited(session, seminar), *(each.firm_id for each in sign_ups)}
    firms = [firm for firm in session.scalars(found) if firm not in known]
    return [each for each in contacts.find(session, firms=firms) if each.email]


def unanswered(
    session: Session,
    seminar: Seminar,
    sign_ups: Sequence[SeminarSignUp],
    invited_before: datetime,
) -> list[Recipient]:
    """Firms that were invited before then and have neither signed up nor said no."""
    asked = invited(session, seminar, before=invited_before)
    silent = {*asked} - {each.firm_id for each in sign_ups}
    found = select(FirmContact.firm_id).where(
        *_wants_mail(seminar.utility), FirmContact.firm_id.in_(silent)
    )
    return contacts.find(session, firms=session.scalars(found).all())


def _wants_mail(utility: str) -> tuple[ColumnElement[bool], ...]:
    """Approved there, and has not said no to invitations."""
    approved = select(FirmStanding.firm_id).where(
        FirmStanding.utility == utility, FirmStanding.status == "approved"
    )
    said_no = select(SeminarOptOut.firm_id).where(SeminarOptOut.utility == utility)
    return FirmContact.firm_id.in_(approved), FirmContact.firm_id.not_in(said_no)


def cause(seminar: Seminar) -> str:
    """What its invitations are about, whenever they are sent."""
    return f"seminar_invitation:{seminar.seminar_id}:"


def invited(
    session: Session, seminar: Seminar, *, before: datetime | None = None
) -> Collection[str]:
    """The firms that have had one; `before` leaves out those that had it later."""
    keys = deliveries.keys_of_told(session, [cause(seminar)], before=before)
    return {key.removeprefix("firm:") for key in keys}


def has_said_no(session: Session, utility: str, firm_id: str) -> bool:
    """True for a firm that wants no invitations from the utility."""
    return session.get(SeminarOptOut, (utility, firm_id)) is not None


def say_no(session: Session, utility: str, firm_id: str) -> None:
    """Once is enough."""
    firm = {"utility": utility, "firm_id": firm_id}
    session.execute(insert(SeminarOptOut).values(firm).on_conflict_do_nothing())


def want(session: Session, utility: str, firm_id: str) -> None:
    """Invitations come again."""
    session.execute(
        delete(SeminarOptOut).where(
            SeminarOptOut.utility == utility, SeminarOptOut.firm_id == firm_id
        )
    )
