"""Queries for seminars, slots and sign-ups."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime, timedelta

from sqlalchemy import (
    ColumnElement,
    Row,
    and_,
    delete,
    exists,
    literal,
    or_,
    select,
    update,
)
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Session, aliased

from services.chassis.db import moving_lists
from services.notify.contract.errors import SeminarNotFound
from services.notify.contract.operations.seminars import ListSeminars
from services.notify.contract.types.seminars import WhichSeminars
from services.notify.directory.store import utilities_without
from services.notify.seminars.model import Seminar, SeminarSignUp, SeminarSlot

REMINDED_BEFORE = timedelta(days=1)
_IS_PUBLIC = Seminar.published_at.is_not(None)


def get(session: Session, utility: str, slug: str) -> Seminar | None:
    """Return a seminar by slug, or None."""
    found = select(Seminar).where(Seminar.utility == utility, Seminar.slug == slug)
    return session.scalars(found).one_or_none()


def lock(session: Session, utility: str, slug: str) -> Seminar | None:
    """Lock and return a seminar, or None. The lock serialises edits and sign-ups."""
    found = select(Seminar).where(Seminar.utility == utility, Seminar.slug == slug)
    return session.scalars(found.with_for_update()).one_or_none()


def lock_public_since(session: Session, utility: str, slug: str) -> datetime | None:
    """Lock a seminar and return its publication time, or None for a draft.

    Raises SeminarNotFound.
    """
    seminar = lock(session, utility, slug)
    if seminar is None:
        raise SeminarNotFound
    return seminar.published_at


def slots_of(session: Session, seminars: Collection[str]) -> Mapping[str, list[SeminarSlot]]:
    """Return the slots of each seminar in order, by seminar id."""
    found = select(SeminarSlot).where(SeminarSlot.seminar_id.in_(seminars))
    slots: defaultdict[str, list[SeminarSlot]] = defaultdict(list)
    for slot in session.scalars(found.order_by(SeminarSlot.number)):
        slots[slot.seminar_id].append(slot)
    return slots


def sign_ups_of(session: Session, seminar_id: str) -> list[SeminarSignUp]:
    """Return a seminar's sign-ups in order of arrival."""
    found = select(SeminarSignUp).where(SeminarSignUp.seminar_id == seminar_id)
    return list(session.scalars(found.order_by(SeminarSignUp.sign_up_id)))


def slugs(session: Session, utility: str, begin: str) -> set[str]:
    """Return the utility's seminar slugs that start with `begin`."""
    found = select(Seminar.slug).where(Seminar.utility == utility, Seminar.slug.startswith(begin))
    return set(session.scalars(found))


def discard(session: Session, seminar: Seminar) -> None:
    """Delete a draft seminar and its slots. A draft has no other dependent rows."""
    session.execute(delete(SeminarSlot).where(SeminarSlot.seminar_id == seminar.seminar_id))
    session.delete(seminar)


def hand_over(session: Session, utility: str, gone: str, into: Mapping[str, str]) -> None:
    """Move a merged firm's sign-ups to the surviving firm, except for slots where it has its own.

    `into` holds the surviving firm's `firm_id`, `firm_name` and `firm_orgnr`.
    """
    theirs = aliased(SeminarSignUp)
    has_own = exists().where(
        theirs.seminar_id == SeminarSignUp.seminar_id,
        theirs.slot == SeminarSignUp.slot,
        theirs.firm_id == into["firm_id"],
    )
    here = select(Seminar.seminar_id).where(Seminar.utility == utility)
    session.execute(
        update(SeminarSignUp)
        .where(SeminarSignUp.firm_id == gone, SeminarSignUp.seminar_id.in_(here), ~has_own)
        .values(into),
        execution_options={"synchronize_session": False},
    )


def to_remind(session: Session, now: datetime) -> list[tuple[Seminar, SeminarSlot]]:
    """Lock and return the slots that start within a day and have had no reminder."""
    due = (
        SeminarSlot.reminded_at.is_(None),
        SeminarSlot.starts_at.between(now, now + REMINDED_BEFORE),
        Seminar.utility.not_in(utilities_without("seminars")),
        _IS_PUBLIC,
        Seminar.called_off_at.is_(None),
    )
    found = select(Seminar, SeminarSlot).join(
        SeminarSlot, SeminarSlot.seminar_id == Seminar.seminar_id
    )
    rows = session.execute(found.where(*due).with_for_update(of=SeminarSlot, skip_locked=True))
    return [(row[0], row[1]) for row in rows]


def list_closing(session: Session, first: date, last: date) -> Sequence[Seminar]:
    """Return the published, uncancelled seminars whose sign-up deadline is between the two
    dates.
    """
    closing = select(Seminar).where(
        _IS_PUBLIC, Seminar.called_off_at.is_(None), Seminar.answer_by.between(first, last)
    )
    return session.scalars(closing.order_by(Seminar.seminar_id)).all()


def list_of_firm(
    session: Session, utility: str, firm_id: str, after: date, before: date
) -> Sequence[Seminar]:
    """Return the seminars between the dates in which the firm has seats, by date."""
    seated = select(SeminarSignUp.seminar_id).where(
        SeminarSignUp.firm_id == firm_id, SeminarSignUp.seated_at.is_not(None)
    )
    theirs = select(Seminar).where(
        Seminar.utility == utility,
        Seminar.day.between(after, before),
        Seminar.seminar_id.in_(seated),
    )
    return session.scalars(theirs.order_by(Seminar.day, Seminar.seminar_id)).all()


def erase_attendee_details(session: Session, before: date) -> int:
    """Erase attendee names and needs for seminars before a date; return the number of sign-ups."""
    held = select(Seminar.seminar_id).where(Seminar.day < before)
    has_details = or_(SeminarSignUp.names != literal([], JSONB), SeminarSignUp.needs != "")
    erased = session.execute(
        update(SeminarSignUp)
        .where(SeminarSignUp.seminar_id.in_(held), has_details)
        .values(names=[], needs="")
        .returning(SeminarSignUp.sign_up_id),
        execution_options={"synchronize_session": False},
    )
    return len(erased.all())


def list_page(session: Session, wanted: ListSeminars, today: date) -> moving_lists.Page:
    """List seminars by date, past ones latest first."""
    chosen: Mapping[WhichSeminars, ColumnElement[bool]] = {
        "coming": and_(_IS_PUBLIC, Seminar.day >= today),
        "held": and_(_IS_PUBLIC, Seminar.day < today, Seminar.called_off_at.is_(None)),
        "drafts": ~_IS_PUBLIC,
    }
    query = select(Seminar).where(Seminar.utility == wanted.utility, chosen[wanted.which])
    return moving_lists.page(
        session,
        wanted,
        query,
        by=Seminar.day,
        ids=[Seminar.seminar_id],
        moved=moving_lists.written(Seminar),
        limit=wanted.limit,
        descending=wanted.which == "held",
    )


def list_held_by(
    session: Session, person_id: str, now: datetime
) -> Sequence[Row[Seminar, SeminarSignUp]]:
    """Return the sign-ups for coming seminars that have the person as their contact."""
    found = select(Seminar, SeminarSignUp).where(
        Seminar.seminar_id == SeminarSignUp.seminar_id,
        SeminarSignUp.contact_id == person_id,
        Seminar.day >= now.date(),
    )
    return session.execute(found.order_by(Seminar.day)).all()
