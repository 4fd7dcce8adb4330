"""SQL conditions for the filters of a case list. Access control is in `access.py`."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Text, and_, false, literal_column, or_, select

from services.cases.contract.operations.reading import ListCases
from services.cases.domain.deadlines import local_day
from services.cases.model import Case, KnownFirm
from services.cases.model.case_indexes import PROPOSER_ID
from services.cases.store.access import Value
from services.cases.store.words import ungroup_orgnr
from services.chassis.db.work import Work
from services.chassis.messages import Actor, FieldError, InvalidRequest
from services.chassis.norway import end_of_day

DAYS = {"week": 7, "month": 30}
PROPOSER = literal_column(PROPOSER_ID, Text)


def has_filters(wanted: ListCases) -> bool:
    """Return whether the request has any filter other than the search text."""
    exact = (wanted.type, wanted.zone, wanted.status, wanted.waiting_on, wanted.assignee)
    return any((*exact, wanted.firm, wanted.my_turn, wanted.urgent, wanted.due, wanted.shared))


def conditions(work: Work, wanted: ListCases) -> list[ColumnElement[bool]]:
    """Return one SQL condition per requested filter; deleted drafts are always excluded.

    Raises InvalidRequest for an invalid date.
    """
    exact: dict[Any, str] = {Case.type: wanted.type, Case.zone: wanted.zone}
    filters: list[ColumnElement[bool]] = [c == v for c, v in exact.items() if v]
    if wanted.status:
        filters.append(Case.status.in_(wanted.status))
    if work.actor.audience == "contractor":
        filters.append(or_(Case.status != "withdrawn", Case.submitted_at.is_not(None)))
    if wanted.waiting_on == "somebody":
        filters.append(Case.waiting_on != "nobody")
    elif wanted.waiting_on:
        filters.append(Case.waiting_on == wanted.waiting_on)
    if wanted.assignee:
        filters.append(_assigned(work.actor.user_id, wanted.assignee))
    if wanted.firm:
        filters.append(_of_firm(work, wanted.firm))
    if wanted.my_turn:
        filters.append(_my_turn(work.actor))
    if wanted.urgent:
        filters.append(Case.urgent.is_(True))
    if wanted.due:
        filters.append(Case.due_order < due_before(wanted.due, work.now))
    return filters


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


def _my_turn(actor: Actor) -> ColumnElement[bool]:
    by_role = {
        "caseworker": to_handle(actor.user_id),
        "approver": and_(
            Case.waiting_on == "utility",
            Case.status == "awaiting_approval",
            PROPOSER.is_distinct_from(actor.user_id),
        ),
    }
    return or_(false(), *(condition for role, condition in by_role.items() if actor.has(role)))


def _of_firm(work: Work, firm: str) -> ColumnElement[bool]:
    """Match a firm's cases. The ids are looked up first, so that the planner can estimate them."""
    orgnr = ungroup_orgnr(firm)
    named = or_(KnownFirm.orgnr == orgnr, KnownFirm.name.icontains(firm, autoescape=True))
    known = select(KnownFirm.firm_id).where(KnownFirm.utility == work.actor.utility, named)
    registered = Case.firm_id.in_([firm, *work.session.scalars(known)])
    if not orgnr.isdigit():
        return registered
    imported = and_(Case.firm_id == "", Case.firm_orgnr == orgnr)  # the firm has no account yet
    return or_(registered, imported)


def _assigned(user_id: str, assignee: str) -> ColumnElement[bool]:
    if assignee == "none":
        return Case.caseworker_id.is_(None)
    return Case.caseworker_id == (user_id if assignee == "me" else assignee)
