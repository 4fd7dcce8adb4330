"""SQL conditions for the filters of a case list. Access control is in `access.py`.

Building a statement costs more than running it. The SQL therefore depends only on a list's `Shape`,
so that it can be cached, and everything else is a bind parameter, given by `values`.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, timedelta
from functools import lru_cache
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    Text,
    and_,
    bindparam,
    exists,
    false,
    func,
    literal_column,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import aliased

from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.enums import Figure, FirmTask, Status
from services.cases.domain.deadlines import local_day
from services.cases.model import Case, CaseSeen, KnownFirm, UtilityRules
from services.cases.model.case_indexes import FITTER_KEY, PROPOSER_ID
from services.cases.store import access, figures, firm_tasks
from services.cases.store.access import ME, Side, Value
from services.cases.store.sorting import QUEUE_DEADLINE
from services.cases.store.words import ungroup_orgnr
from services.chassis.db.work import Work
from services.chassis.messages import Actor, FieldError, InvalidRequest, RoleMissing
from services.chassis.norway import end_of_day

DAYS = {"week": 7, "month": 30}
RECENT = timedelta(days=30)
"""How long an unviewed change counts as news."""
PROPOSER = literal_column(PROPOSER_ID, Text)
DECIDED_ALONE = exists().where(
    UtilityRules.utility == Case.utility, UtilityRules.decide_alone.op("?")(Case.type)
)
MAX_SHAPES = 256
"""Size of the caches of statements by `Shape`; the portal's own pages use a few dozen."""
_BY_VALUE: dict[str, ColumnElement[bool]] = {
    "type": Case.type == bindparam("type"),
    "zone": Case.zone == bindparam("zone"),
    "fitter": literal_column(FITTER_KEY, Text) == func.lower(bindparam("fitter", type_=Text)),
    "contact": Case.contact_id == bindparam("contact"),
    "due": Case.due_order < bindparam("due_before"),
    "urgent": Case.urgent.is_(True),
    "started": Case.started_at.is_not(None),
}
"""The filters whose SQL is the same for every value, by field of `ListCases`."""
_FOR_STAFF: dict[str, ColumnElement[bool]] = {"due": bindparam("due_before") > QUEUE_DEADLINE}


class Shape(NamedTuple):
    """All that the SQL of a list's conditions depends on."""

    side: Side
    shared: bool
    by_value: tuple[str, ...]
    statuses: tuple[Status, ...]
    tasks: tuple[FirmTask, ...]
    waiting_on: str | None
    assigned: bool | None
    """Whether the case must have a given caseworker or none; None without the filter."""
    by_firm: bool
    by_orgnr: bool
    turn_of: frozenset[str] | None
    """The actor's roles, if only the cases that wait for the actor are wanted."""
    news: bool
    figure: Figure | None


def shape_of(actor: Actor, wanted: ListCases) -> Shape:
    return Shape(
        side=access.side_of(actor),
        shared=wanted.shared,
        by_value=tuple(name for name in _BY_VALUE if getattr(wanted, name)),
        statuses=tuple(sorted({*wanted.status})),
        tasks=tuple(sorted({*wanted.task})),
        waiting_on=wanted.waiting_on,
        assigned=wanted.assignee != "none" if wanted.assignee else None,
        by_firm=bool(wanted.firm),
        by_orgnr=ungroup_orgnr(wanted.firm).isdigit(),
        turn_of=actor.roles if wanted.my_turn else None,
        news=wanted.news,
        figure=wanted.figure,
    )


def has_filters(wanted: ListCases) -> bool:
    """Return whether the request has any filter other than the search text."""
    exact = (wanted.type, wanted.zone, wanted.status, wanted.waiting_on, wanted.assignee)
    of_firm = (wanted.task, wanted.fitter, wanted.contact, wanted.news, wanted.started)
    other = (wanted.firm, wanted.my_turn, wanted.urgent, wanted.due, wanted.shared, wanted.figure)
    return any((*exact, *of_firm, *other))


def values(work: Work, wanted: ListCases) -> dict[str, Any]:
    """Return the bind parameters of `conditions`.

    Raises InvalidRequest for an invalid date, and RoleMissing if a figure is requested by a caller
    without access to the statistics: its stages show which cases had an internal opinion.
    """
    actor = work.actor
    if wanted.figure and not access.reads_internal_text(actor):
        raise RoleMissing
    return {
        **access.parameters(actor),
        "type": wanted.type,
        "zone": wanted.zone,
        "fitter": wanted.fitter,
        "contact": wanted.contact,
        "due_before": due_before(wanted.due, work.now) if wanted.due else None,
        "assignee": actor.user_id if wanted.assignee == "me" else wanted.assignee,
        "since": wanted.since or date.min,
        "until": wanted.until or local_day(work.now),
        "recent": work.now - RECENT,
        **(_firm_values(work, wanted.firm) if wanted.firm else {}),
    }


@lru_cache(maxsize=MAX_SHAPES)
def conditions(shape: Shape) -> tuple[ColumnElement[bool], ...]:
    """Return the list's access condition and one per filter; deleted drafts are excluded."""
    filters = [access.in_list_of(shape.side, shared=shape.shared)]
    by_value = _BY_VALUE | _FOR_STAFF if shape.side == "staff" else _BY_VALUE
    filters += [by_value[name] for name in shape.by_value]
    if shape.statuses:
        filters.append(Case.status.in_(shape.statuses))
    if shape.side == "firm":
        filters.append(or_(Case.status != "withdrawn", Case.submitted_at.is_not(None)))
    if shape.waiting_on == "somebody":
        filters.append(Case.waiting_on != "nobody")
    elif shape.waiting_on:
        filters.append(Case.waiting_on == shape.waiting_on)
    if shape.assigned is not None:
        filters.append(Case.caseworker_id == (bindparam("assignee") if shape.assigned else None))
    if shape.by_firm:
        filters.append(_of_firm(by_orgnr=shape.by_orgnr))
    if shape.turn_of is not None:
        filters.append(or_(false(), *turns(shape.turn_of)))
    if shape.figure:
        filters.append(Case.id.in_(union_all(*figures.PARTS[shape.figure])))
    return (*filters, *_job_conditions(shape))


def _job_conditions(shape: Shape) -> Iterator[ColumnElement[bool]]:
    if shape.tasks:
        yield firm_tasks.has_any(shape.tasks)
        if shape.shared:  # a party that may only read has nothing to do
            yield Case.parties.op("->>", return_type=Text)(access.FIRM_ID) == "contribute"
    if shape.news:
        yield _has_news(shape.side)


def _has_news(side: Side) -> ColumnElement[bool]:
    news_at = Case.firm_news_at if side == "firm" else Case.utility_news_at
    seen, recent = aliased(CaseSeen), bindparam("recent", type_=Case.updated_at.type)
    viewed = exists().where(seen.case_id == Case.id, seen.person_id == ME, seen.at >= news_at)
    return and_(Case.updated_at > recent, news_at > recent, ~viewed)


def due_before(due: str, now: datetime) -> datetime:
    """Return the cut-off of a `due` filter: now, some days ahead, or the end of a day in Oslo."""
    if due == "overdue":
        return now
    if due in DAYS:
        return end_of_day(local_day(now) + timedelta(days=DAYS[due]))
    try:
        return end_of_day(date.fromisoformat(due))
    except ValueError:
        raise InvalidRequest(errors=[FieldError(field="due", code="date_invalid")]) from None


def to_handle(user_id: Value) -> ColumnElement[bool]:
    """Match the cases that need processing and that are the caseworker's own or unassigned."""
    return and_(
        Case.waiting_on == "utility",
        Case.status != "awaiting_approval",
        or_(Case.caseworker_id == user_id, Case.caseworker_id.is_(None)),
    )


def to_watch(user_id: Value) -> ColumnElement[bool]:
    """Match the caseworker's cases that may count as granted before the applicant must reply."""
    return and_(
        Case.waiting_on == "firm",
        Case.deemed_at < Case.due_order,
        or_(Case.caseworker_id == user_id, Case.caseworker_id.is_(None)),
    )


def turns(roles: frozenset[str]) -> list[ColumnElement[bool]]:
    """Return the conditions, which no case meets two of, under which a case waits for the actor."""
    to_approve = and_(
        Case.waiting_on == "utility",
        Case.status == "awaiting_approval",
        or_(PROPOSER.is_distinct_from(ME), DECIDED_ALONE),
    )
    by_role = {"caseworker": [to_handle(ME), to_watch(ME)], "approver": [to_approve]}
    return [each for role, own in by_role.items() if role in roles for each in own]


def _firm_values(work: Work, firm: str) -> dict[str, Any]:
    """Look up the ids of the matching firms first, so that the planner can estimate their cases."""
    orgnr = ungroup_orgnr(firm)
    named = or_(KnownFirm.orgnr == orgnr, KnownFirm.name.icontains(firm, autoescape=True))
    known = select(KnownFirm.firm_id).where(KnownFirm.utility == work.actor.utility, named)
    return {"firm_ids": [firm, *work.session.scalars(known)], "orgnr": orgnr}


def _of_firm(*, by_orgnr: bool) -> ColumnElement[bool]:
    registered = Case.firm_id.in_(bindparam("firm_ids", expanding=True))
    without_account = and_(Case.firm_id == "", Case.firm_orgnr == bindparam("orgnr"))
    return or_(registered, without_account) if by_orgnr else registered
