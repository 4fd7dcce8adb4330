"""Calendar queries: cases with a planned start or a firm's deadline in a period."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import date
from functools import cache
from typing import Any

from sqlalchemy import Executable, Select, Text, bindparam, literal_column, or_, select
from sqlalchemy.orm import load_only

from services.cases.domain.transitions.base import BUILDING
from services.cases.model import Case, Duty
from services.cases.model.case_indexes import PLANNED_START, TO_BE_BUILT
from services.cases.store.access import Side, in_list_of, parameters, side_of
from services.chassis.db.planned import planned_with_constants
from services.chassis.db.work import Work
from services.chassis.norway import end_of_day, start_of_day

MAX_ENTRIES = 2000
"""Maximum calendar entries of each kind; the largest utility has a few hundred a week."""
_LOAD_CALENDAR_COLUMNS = load_only(
    *(Case.number, Case.type_title, Case.status, Case.waiting_on, Case.place, Case.zone),
    *(Case.firm_id, Case.firm_name, Case.firm_orgnr, Case.current_firm),
    *(Case.due_at, Case.started_at, Case.moves, Case.updated_at),
    raiseload=True,
)
_STARTS_ON = literal_column(PLANNED_START, Text)


def list_starting(work: Work, first: date, last: date, zone: str = "") -> list[tuple[Case, date]]:
    """Return the approved cases with a planned start in the period, each with its start date."""
    period = {"first": first.isoformat(), "last": last.isoformat(), "zone": zone}
    return [(case, date.fromisoformat(day)) for case, day in _run(work, _starting, period)]


@cache
def _starting(side: Side, shared: bool) -> Select[Case, str]:
    """Not prepared: the best index depends on the size of the firm."""
    zone = bindparam("zone", type_=Text)
    return (
        select(Case, _STARTS_ON)
        .where(
            in_list_of(side, shared=shared),
            TO_BE_BUILT,
            _STARTS_ON.between(bindparam("first"), bindparam("last")),
            or_(zone == "", Case.zone == zone),
        )
        .options(_LOAD_CALENDAR_COLUMNS)
        .order_by(_STARTS_ON, Case.id)
        .limit(MAX_ENTRIES)
    )


def list_owing(work: Work, first: date, last: date) -> list[Case]:
    """Return the firm's cases whose answer or final documentation is due in the period."""
    return [case for (case,) in _run(work, _owing, _instants(first, last))]


@cache
def _owing(side: Side, shared: bool) -> Executable:
    """Not prepared: a generic plan reads the deadlines of the whole utility."""
    return (
        select(Case)
        .where(
            in_list_of(side, shared=shared),
            Case.waiting_on == "firm",
            Case.status.in_(["information_requested", *sorted(BUILDING)]),
            Case.due_at.is_not(None),
            Case.due_order > bindparam("start"),  # equal to `due_at` here, and indexed
            Case.due_order <= bindparam("end"),
        )
        .options(_LOAD_CALENDAR_COLUMNS)
        .order_by(Case.due_at, Case.id)
        .limit(MAX_ENTRIES)
    )


def list_duties(work: Work, first: date, last: date) -> list[tuple[Duty, Case]]:
    """Return the firm's unfulfilled permit obligations that are due in the period."""
    return [(duty, case) for duty, case in _run(work, _duties, _instants(first, last))]


@cache
def _duties(side: Side, shared: bool) -> Executable:
    return planned_with_constants(
        select(Duty, Case)
        .join(Case, Case.id == Duty.case_id)
        .where(
            in_list_of(side, shared=shared),
            Duty.answered_at.is_(None),
            Duty.due_at > bindparam("start"),
            Duty.due_at <= bindparam("end"),
        )
        .options(_LOAD_CALENDAR_COLUMNS)
        .order_by(Duty.due_at, Duty.id)
        .limit(MAX_ENTRIES)
    )


def _instants(first: date, last: date) -> dict[str, Any]:
    return {"start": start_of_day(first), "end": end_of_day(last)}


def _run(
    work: Work, statement: Callable[[Side, bool], Executable], values: dict[str, Any]
) -> Iterator[Any]:
    """Yield the rows for the actor's own cases, then for those that their firm is a party to.

    The two are queried separately, because they use separate indexes.
    """
    side = side_of(work.actor)
    for shared in (False, True) if side == "firm" else (False,):
        yield from work.session.execute(statement(side, shared), parameters(work.actor) | values)
