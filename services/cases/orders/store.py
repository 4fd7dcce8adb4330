"""Calendar queries: cases with a planned start or a firm's deadline in a period."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from sqlalchemy import Text, and_, literal_column, or_, select
from sqlalchemy.orm import load_only

from services.cases.domain.transitions.base import BUILDING
from services.cases.model import Case, Duty
from services.cases.model.case_indexes import PLANNED_START, TO_BE_BUILT
from services.cases.store import search
from services.cases.store.access import in_list, side_of
from services.chassis.db.work import Work
from services.chassis.norway import end_of_day, start_of_day

MAX_ENTRIES = 2000
"""Maximum calendar entries of each kind; the largest utility has a few hundred a week."""
CALENDAR_COLUMNS = (*search.LIST_COLUMNS, Case.started_at, Case.moves)
"""Columns loaded for the calendar: the list columns, the start time and the entry's revision."""
_STARTS_ON = literal_column(PLANNED_START, Text)


def list_starting(work: Work, first: date, last: date, zone: str = "") -> list[tuple[Case, date]]:
    """Return the approved cases with a planned start in the period, each with its start date."""
    found: list[tuple[Case, date]] = []
    for shared in _shared_flags(work):
        rows = work.session.execute(
            select(Case, _STARTS_ON)
            .where(
                in_list(work.actor, shared=shared),
                TO_BE_BUILT,
                _STARTS_ON.between(first.isoformat(), last.isoformat()),
                *([Case.zone == zone] if zone else []),
            )
            .options(load_only(*CALENDAR_COLUMNS, raiseload=True))
            .order_by(_STARTS_ON, Case.id)
            .limit(MAX_ENTRIES)
        )
        found += [(case, date.fromisoformat(day)) for case, day in rows]
    return found


def list_owing(work: Work, first: date, last: date) -> list[Case]:
    """Return the firm's cases for which an answer to a deficiency letter, or the final
    documentation, is due in the period.
    """
    owing = or_(
        Case.status == "information_requested",
        and_(Case.status.in_(BUILDING), Case.waiting_on == "firm"),
    )
    found: list[Case] = []
    for shared in _shared_flags(work):
        found += work.session.scalars(
            select(Case)
            .where(
                in_list(work.actor, shared=shared),
                owing,
                Case.due_at > start_of_day(first),
                Case.due_at <= end_of_day(last),
            )
            .options(load_only(*CALENDAR_COLUMNS, raiseload=True))
            .order_by(Case.due_at, Case.id)
            .limit(MAX_ENTRIES)
        )
    return found


def list_duties(work: Work, first: date, last: date) -> list[tuple[Duty, Case]]:
    """Return the firm's unfulfilled permit obligations that are due in the period."""
    found: list[tuple[Duty, Case]] = []
    for shared in _shared_flags(work):
        rows = work.session.execute(
            select(Duty, Case)
            .join(Case, Case.id == Duty.case_id)
            .where(
                in_list(work.actor, shared=shared),
                Duty.answered_at.is_(None),
                Duty.due_at > start_of_day(first),
                Duty.due_at <= end_of_day(last),
            )
            .options(load_only(*CALENDAR_COLUMNS, raiseload=True))
            .order_by(Duty.due_at, Duty.id)
            .limit(MAX_ENTRIES)
        )
        found += [(duty, case) for duty, case in rows]
    return found


def _shared_flags(work: Work) -> Sequence[bool]:
    """Return the values of the `shared` list filter to query: both for a firm, only False for
    staff.

    A firm's own cases and those it is a party to are queried separately, because they use separate
    indexes.
    """
    return (False, True) if side_of(work.actor) == "firm" else (False,)
