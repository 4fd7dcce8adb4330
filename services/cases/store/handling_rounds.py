"""Maintenance of `handling_round`, which follows the status changes of each case."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import bindparam, delete, select
from sqlalchemy.orm import Session

from services.cases.contract.types.enums import Status
from services.cases.domain.deadlines import local_day
from services.cases.domain.statuses import BEING_HANDLED, UNANSWERED
from services.cases.model import Case, HandlingRound

_OPEN_ROUND = select(HandlingRound).where(
    HandlingRound.case_id == bindparam("case_id"), HandlingRound.ended_on.is_(None)
)


@dataclass(frozen=True)
class StatusChange:
    """A case's move from one status to another."""

    sequence: int
    at: datetime
    before: Status
    after: Status
    deadline: datetime | None = None
    """The utility's deadline just before the change."""


def record(session: Session, case: Case, change: StatusChange) -> None:
    """Start, pause, resume or end the case's round, as the status change requires."""
    if change.before not in BEING_HANDLED:
        if change.after in BEING_HANDLED:
            session.add(_new_round(case, change.sequence, change.at, change.after))
        return
    ends = change.after not in BEING_HANDLED
    if not ends and "information_requested" not in {change.before, change.after}:
        return
    current = session.scalar(_OPEN_ROUND, {"case_id": case.id})
    if current is None:  # received by the previous release during an upgrade; a sweep adds it
        return
    today = local_day(change.at)
    if current.paused_on:
        current.firm_days += (today - current.paused_on).days
    current.paused_on = today if change.after == "information_requested" else None
    if ends:
        current.ended_on, current.outcome = today, change.after
        if change.deadline and change.after not in UNANSWERED:
            current.within_deadline = change.at < change.deadline


def start_imported(session: Session, case: Case, sequence: int, at: datetime, to: Status) -> None:
    """Start the round of a case imported at `at` in status `to`, from its original receipt.

    Waiting for the firm is known only from the import on. An ended case gets no round.
    """
    if to in BEING_HANDLED:
        started = _new_round(case, sequence, at, to)
        started.started_on = local_day(case.received_at or at)
        session.add(started)


def delete_of(session: Session, case_ids: Sequence[str]) -> None:
    session.execute(delete(HandlingRound).where(HandlingRound.case_id.in_(case_ids)))


def _new_round(case: Case, sequence: int, at: datetime, status: Status) -> HandlingRound:
    return HandlingRound(
        case_id=case.id,
        sequence=sequence,
        utility=case.utility,
        type=case.type,
        started_on=local_day(at),
        firm_days=0,
        paused_on=local_day(at) if status == "information_requested" else None,
    )
