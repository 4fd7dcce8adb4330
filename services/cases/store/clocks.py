"""The processing clock of a case, stored as the intervals in which it waited on the firm or the
utility, not as days left.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import bindparam, select
from sqlalchemy.orm import Session

from services.cases.contract.operations.endings import ExtendCase
from services.cases.domain.deadlines import (
    DeadlineRule,
    Extension,
    Owner,
    Turn,
    added_until,
    expected_by,
)
from services.cases.domain.transitions.base import Clock
from services.cases.model import Case, CaseExtension, ClockInterval
from services.chassis.db.work import Work
from services.chassis.norway import end_of_day

OWNERS: dict[Clock, Owner] = {
    "start": "utility",
    "resume": "utility",
    "pause": "firm",
    "reset": "firm",
    "release": "nobody",
    "stop": "nobody",
}

_INTERVALS = (
    select(ClockInterval)
    .where(ClockInterval.case_id == bindparam("case_id"))
    .order_by(ClockInterval.position)
)


def advance(session: Session, case: Case, rule: DeadlineRule, clock: Clock, at: datetime) -> None:
    """Start, pause or stop the processing clock and recompute the case's `expected_by`.

    Restarting a stopped clock discards the time counted before. A case that has not been received
    yet has no intervals to load.
    """
    intervals = _intervals(session, case) if case.received_at else []
    if intervals:
        at = max(at, intervals[-1].since)  # registered late, and received before the last step
        intervals[-1].until = at
        intervals[-1].resets = intervals[-1].resets or clock == "start"
    interval = ClockInterval(
        case_id=case.id,
        position=len(intervals) + 1,
        owner=OWNERS[clock],
        since=at,
        until=None,
        resets=clock == "reset",
    )
    session.add(interval)
    turns = _as_turns([*intervals, interval])
    extensions = _extensions(session, case) if intervals else []
    case.expected_by = expected_by(turns, rule, extensions)


def extend(work: Work, case: Case, rule: DeadlineRule, request: ExtendCase) -> datetime | None:
    """Extend the utility's deadline; return the new deadline, or None if no later."""
    session = work.session
    turns, before = _as_turns(_intervals(session, case)), _extensions(session, case)
    added = added_until(turns, rule, before, request.until)
    if added is None:
        return None
    ends = expected_by(turns, rule, [*before, Extension(work.now, added)])
    session.add(
        CaseExtension(
            case_id=case.id,
            position=len(before) + 1,
            at=work.now,
            added=added,
            until=end_of_day(request.until),
            reason=request.reason,
            special_circumstances=request.special_circumstances,
            notified_at=None if case.applicant.is_person else work.now,
            by_id=work.actor.user_id,
            by_name=work.actor.name,
        )
    )
    case.expected_by = ends
    return ends


def undo_reset(session: Session, case: Case) -> None:
    """Turn the processing clock's current reset into a pause, after a deficiency letter proved
    unnecessary. The case counts as complete from the same time as before the letter.
    """
    intervals = _intervals(session, case)
    if intervals:
        intervals[-1].resets = False
        case.complete_at = case.complete_at or complete_before_wait(session, case)


def complete_before_wait(
    session: Session, case: Case, begun_at: datetime | None = None
) -> datetime | None:
    """Return from when the case counted as complete before a wait, by default the current one."""
    earlier = (x for x in _intervals(session, case) if begun_at is None or x.since < begun_at)
    ends = [each.until for each in earlier if each.resets and each.until]
    return ends[-1] if ends else case.received_at


def move_pause(session: Session, case: Case, at: datetime) -> None:
    """Let the current wait for the applicant begin at `at`, when its letter was posted."""
    *earlier, pause = _intervals(session, case)
    if earlier and pause.owner == "firm":
        earlier[-1].until = pause.since = max(at, earlier[-1].since)


def running_since(session: Session, case: Case) -> datetime | None:
    """Return when the current clock interval began, or None if the case has no clock."""
    intervals = _intervals(session, case)
    return intervals[-1].since if intervals else None


def deadline_before(
    session: Session, case: Case, rule: DeadlineRule, at: datetime
) -> datetime | None:
    """Return the deadline that applied just before the clock was paused or stopped at `at`."""
    ended = [each for each in _intervals(session, case) if each.until and each.until <= at]
    turns = _as_turns(ended)
    if not turns or turns[-1].until != at:
        return None
    turns[-1] = Turn(turns[-1].owner, turns[-1].since)
    return expected_by(turns, rule, [each for each in _extensions(session, case) if each.at <= at])


def _intervals(session: Session, case: Case) -> list[ClockInterval]:
    return list(session.scalars(_INTERVALS, {"case_id": case.id}))


def _as_turns(intervals: list[ClockInterval]) -> list[Turn]:
    return [Turn(i.owner, i.since, i.until, i.resets) for i in intervals]


def _extensions(session: Session, case: Case) -> list[Extension]:
    return [Extension(row.at, row.added) for row in list_extensions(session, case)]


def list_extensions(session: Session, case: Case) -> Sequence[CaseExtension]:
    return session.scalars(
        select(CaseExtension)
        .where(CaseExtension.case_id == case.id)
        .order_by(CaseExtension.position)
    ).all()
