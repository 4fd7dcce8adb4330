"""Queries for a utility's rotations, overrides and swaps."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import func, literal, select
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Session

from services.chassis.messages import version_of
from services.notify.directory.model import Contact
from services.notify.on_call.model import DutyOverride, DutyRotation, DutySwap
from services.notify.on_call.rules.roster import Line, Override, Roster, Rotation


def roster(session: Session, utility: str, since: datetime) -> Roster:
    """Load the utility's roster, omitting rotations and overrides that ended before `since`."""
    rotations: defaultdict[Line, list[Rotation]] = defaultdict(list)
    applies = DutyRotation.removed_at.is_(None) | (DutyRotation.removed_at > since)
    for row in session.scalars(select(DutyRotation).filter_by(utility=utility).where(applies)):
        rotations[row.line].append(as_rotation(row))
    overrides: defaultdict[Line, list[Override]] = defaultdict(list)
    for each in list_overrides(session, utility, since):
        overrides[each.line].append(Override(each.starts_at, each.ends_at, each.person_id))
    return Roster(rotations, overrides)


def as_rotation(row: DutyRotation) -> Rotation:
    people = tuple(row.people)
    return Rotation(row.begins_on, row.hand_over, row.days, people, row.saved_at, row.removed_at)


def list_rotations(session: Session, utility: str) -> Sequence[DutyRotation]:
    """Return the rotations of all tiers that have not been removed or replaced."""
    return session.scalars(select(DutyRotation).filter_by(utility=utility, removed_at=None)).all()


def rotations_version(session: Session, utility: str) -> str:
    """Return a version hash of the rotations of all tiers."""
    rows = list_rotations(session, utility)
    planned = {f"{row.line} {row.begins_on}": [row.hand_over, row.days, row.people] for row in rows}
    return version_of(planned)


def list_overrides(session: Session, utility: str, since: datetime) -> Sequence[DutyOverride]:
    """Return the overrides that end after `since`, in creation order."""
    return session.scalars(
        select(DutyOverride)
        .where(DutyOverride.utility == utility, DutyOverride.ends_at > since)
        .order_by(DutyOverride.id)
    ).all()


def list_swaps(session: Session, utility: str, at: datetime) -> Sequence[DutySwap]:
    """Return the unanswered swaps that have not expired, oldest first."""
    return session.scalars(
        select(DutySwap)
        .where(DutySwap.utility == utility, DutySwap.state == "asked", DutySwap.ends_at > at)
        .order_by(DutySwap.id)
    ).all()


def list_swaps_of(session: Session, person_id: str, at: datetime) -> Sequence[DutySwap]:
    """Return the unanswered swaps that the person has asked for or been asked for."""
    theirs = (DutySwap.asked_by == person_id) | (DutySwap.asked == person_id)
    waiting = select(DutySwap).where(theirs, DutySwap.state == "asked", DutySwap.ends_at > at)
    return session.scalars(waiting).all()


def lock_swap(session: Session, utility: str, swap_id: str) -> DutySwap | None:
    """Lock and return one of the utility's swaps, or None."""
    return session.scalars(
        select(DutySwap)
        .where(DutySwap.id == swap_id, DutySwap.utility == utility)
        .with_for_update()
    ).one_or_none()


def lock(session: Session, utility: str) -> None:
    """Take the advisory lock that serialises changes to a utility's roster."""
    key = f"roster:{utility}"
    session.execute(select(func.pg_advisory_xact_lock(func.hashtextextended(key, 0))))


def names(session: Session, people: Collection[str]) -> dict[str, str]:
    """Return people's names by id. An erased person's name is empty."""
    found = select(Contact.person_id, Contact.name).where(Contact.person_id.in_(people))
    return {row[0]: row[1] for row in session.execute(found)}


def utilities_of(session: Session, person_id: str, since: datetime) -> list[str]:
    """Return the utilities whose roster includes the person."""
    rotating = select(DutyRotation.utility).where(
        DutyRotation.people.op("@>")(literal([person_id], JSONB)), DutyRotation.removed_at.is_(None)
    )
    standing_in = select(DutyOverride.utility).where(
        DutyOverride.person_id == person_id, DutyOverride.ends_at > since
    )
    return sorted(session.scalars(rotating.union(standing_in)))
