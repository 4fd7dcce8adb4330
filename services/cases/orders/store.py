"""Calendar queries: cases with a planned start or a firm's deadline in a period."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from functools import cache
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Executable,
    Select,
    Text,
    any_,
    bindparam,
    func,
    literal_column,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import load_only

from services.cases.contract.types.approvals import WITHOUT_WORK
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
def _starting(side: Side) -> Executable:
    """Not prepared: the best index depends on the size of the firm."""
    zone = bindparam("zone", type_=Text)
    in_period = _STARTS_ON.between(bindparam("first"), bindparam("last"))
    ids = select(Case.id).where(
        TO_BE_BUILT,
        in_period,
        func.coalesce(Case.meaning, "").not_in(WITHOUT_WORK),
        or_(zone == "", Case.zone == zone),
    )
    chosen = Case.id == _in_calendar(side, ids.order_by(_STARTS_ON, Case.id))
    return select(Case, _STARTS_ON).where(chosen).options(_LOAD_CALENDAR_COLUMNS)


def list_owing(work: Work, first: date, last: date) -> list[Case]:
    """Return the firm's cases whose answer or final documentation is due in the period."""
    return [case for (case,) in _run(work, _owing, _instants(first, last))]


@cache
def _owing(side: Side) -> Executable:
    """Not prepared: a generic plan reads the deadlines of the whole utility."""
    ids = select(Case.id).where(
        Case.waiting_on == "firm",
        Case.status.in_(["information_requested", *sorted(BUILDING)]),
        Case.due_at.is_not(None),
        Case.due_order > bindparam("start"),  # equal to `due_at` here, and indexed
        Case.due_order <= bindparam("end"),
    )
    chosen = Case.id == _in_calendar(side, ids.order_by(Case.due_at, Case.id))
    return select(Case).where(chosen).options(_LOAD_CALENDAR_COLUMNS)


def list_duties(work: Work, first: date, last: date) -> list[tuple[Duty, Case]]:
    """Return the firm's unfulfilled permit obligations that are due in the period."""
    return [(duty, case) for duty, case in _run(work, _duties, _instants(first, last))]


@cache
def _duties(side: Side) -> Executable:
    is_due = Duty.due_at > bindparam("start"), Duty.due_at <= bindparam("end")
    ids = select(Duty.id).join(Case).where(Duty.answered_at.is_(None), *is_due)
    chosen = Duty.id == _in_calendar(side, ids.order_by(Duty.due_at, Duty.id))
    return planned_with_constants(
        select(Duty, Case).join(Case).where(chosen).options(_LOAD_CALENDAR_COLUMNS)
    )


def _in_calendar(side: Side, ids: Select[str]) -> ColumnElement[Any]:
    """Match any of the first ids from the actor's own cases, or from those that they are party to.

    The two are selected separately, because they use separate indexes.
    """
    parts = (
        ids.where(in_list_of(side, shared=shared)).limit(MAX_ENTRIES).correlate(None)
        for shared in (False, True)
    )
    return any_(func.array(union_all(*parts).scalar_subquery()))


def _run(work: Work, statement: Callable[[Side], Executable], values: dict[str, Any]) -> Any:
    return work.session.execute(statement(side_of(work.actor)), parameters(work.actor) | values)


def _instants(first: date, last: date) -> dict[str, Any]:
    return {"start": start_of_day(first), "end": end_of_day(last)}
