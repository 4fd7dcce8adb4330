"""A utility's roster, and the people on it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import date, datetime

from sqlalchemy import func, literal, select
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Session

from services.chassis.messages import version_of
from services.notify.directory.model import Contact
from services.notify.on_call.model import DutyOverride, DutyRotation, DutySwap
from services.notify.on_call.rules.roster import Line, Override, Roster, Rotation


def roster(session: Session, utility: str, since: datetime) -> Roster:
    """All that decides who is on call at the utility from that instant on."""
    rotations: defaultdict[Line, list[Rotation]] = defaultdict(list)
    for row in session.scalars(select(DutyRotation).where(DutyRotation.utility == utility)):
        turns = Rotation(row.begins_on, row.hand_over, row.days, tuple(row.people))
        rotations[row.line].append(turns)
    overrides: defaultdict[Line, list[Override]] = defaultdict(list)
    for each in list_overrides(session, utility, since):
        overrides[each.line].append(Override(each.starts_at, each.ends_at, each.person_id))
    return Roster(rotations, overrides)


def list_rotations(session: Session, utility: str, today: date) -> list[DutyRotation]:
    """Those that count today or later, by line and time."""
    rows = session.scalars(
        select(DutyRotation)
        .where(DutyRotation.utility == utility)
        .order_by(DutyRotation.line, DutyRotation.begins_on)
    ).all()
    begun = {row.line: row.begins_on for row in rows if row.begins_on <= today}
    return [row for row in rows if row.begins_on >= begun.get(row.line, row.begins_on)]


def rotations_version(session: Session, utility: str) -> str:
    """Another one as soon as somebody plans other turns, on any line."""
    rows = session.scalars(select(DutyRotation).where(DutyRotation.utility == utility))
    planned = {f"{row.line} {row.begins_on}": [row.hand_over, row.days, row.people] for row in rows}
    return version_of(planned)


def get_rotation(
    session: Session, utility: str, line: Line, begins_on: date
) -> DutyRotation | None:
    """The rotation of the line that begins on that day."""
    return session.get(DutyRotation, (utility, line, begins_on))


def list_overrides(session: Session, utility: str, since: datetime) -> Sequence[DutyOverride]:
    """Those not over by then, in the order they were made."""
    return session.scalars(
        select(DutyOverride)
        .where(DutyOverride.utility == utility, DutyOverride.ends_at > since)
        .order_by(DutyOverride.id)
    ).all()


def list_swaps(session: Session, utility: str, at: datetime) -> Sequence[DutySwap]:
    """Those that wait for an answer which can still be given, oldest first."""
    return session.scalars(
        select(DutySwap)
        .where(DutySwap.utility == utility, DutySwap.state == "asked", DutySwap.ends_at > at)
        .order_by(DutySwap.id)
    ).all()


def lock_swap(session: Session, utility: str, swap_id: str) -> DutySwap | None:
    """One of the utility's, locked until the transaction ends."""
    return session.scalars(
        select(DutySwap)
        .where(DutySwap.id == swap_id, DutySwap.utility == utility)
        .with_for_update()
    ).one_or_none()


def lock(session: Session, utility: str) -> None:
    """Let those who change a utility's roster follow each other."""
    key = f"roster:{utility}"
    session.execute(select(func.pg_advisory_xact_lock(func.hashtextextended(key, 0))))


def names(session: Session, people: Collection[str]) -> dict[str, str]:
    """What they are called; empty for one who was erased."""
    found = select(Contact.person_id, Contact.name).where(Contact.person_id.in_(people))
    return {row[0]: row[1] for row in session.execute(found)}


def utilities_of(session: Session, person_id: str, since: datetime) -> list[str]:
    """Where the person is on a roster."""
    rotating = select(DutyRotation.utility).where(
        DutyRotation.people.op("@>")(literal([person_id], JSONB))
    )
    standing_in = select(DutyOverride.utility).where(
        DutyOverride.person_id == person_id, DutyOverride.ends_at > since
    )
    return sorted(session.scalars(rotating.union(standing_in)))
