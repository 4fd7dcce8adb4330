"""The audit log page ("Sporing") for auditors and administrators."""

from __future__ import annotations

import asyncio
import re
from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import Query, Request, Response
from pydantic import BaseModel, Field

from gateway.features.accounts.audit_facts import FactWriter
from gateway.features.accounts.audit_logs import WholeTrail, search_audit_logs
from gateway.platform.session import Caller, access_to
from gateway.ui.audit_labels import choices, tag_label
from gateway.ui.forms import FAILURES, problem_for, validate
from gateway.ui.page import page
from gateway.ui.routes import operator_pages
from services.cases.contract.case_numbers import full_number
from services.cases.contract.operations.reading import ListCases
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import Day, end_of_day, start_of_day
from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.operations.trail import ListTrail
from services.identity.contract.operations.users import ListUsers

router = operator_pages()
Reader = Annotated[Caller, access_to(ListTrail)]
_ID = re.compile(r"[0-9a-f]{32}")
EMPTY_PAGE = WholeTrail(items=[], chains=[], missing=[], next=None)
MAX_NAME_MATCHES = 10
PAGE_SIZE = 50


class TrailFilters(BaseModel):
    """The audit log search form. All filters that are filled in must match."""

    person: str = Field(default="", max_length=100)
    case: str = Field(default="", max_length=30)
    """The case number."""
    what: str = Field(default="", max_length=100)
    service: str = Field(default="", max_length=10)
    chain: str = Field(default="", max_length=200)
    stream: str = Field(default="", max_length=10)
    since: str = Field(default="", max_length=10)
    until: str = Field(default="", max_length=10)
    cursor: str = Field(default="", max_length=100)


class _Period(BaseModel):
    since: Day | None
    until: Day | None


@router.get("/sporing")
async def show_audit_log(
    request: Request, caller: Reader, typed: Annotated[TrailFilters, Query()]
) -> Response:
    """Show the audit log, newest first. The search is itself audited.

    If the person filter is a name, the page lists the matching people to choose from.
    """
    problem, found, filters = None, EMPTY_PAGE, {}
    meant = await _people_matching(caller, typed.person.strip())
    try:
        if meant is None:
            filters = _request_filters(typed)
            if typed.case.strip():
                filters |= {"chain": await _chain_of_case(caller, typed.case), "with_reads": True}
            position = {"cursor": typed.cursor, "limit": PAGE_SIZE}
            found = await search_audit_logs(caller, validate(ListTrail, filters | position))
    except FAILURES as failure:
        problem = problem_for(caller, failure)
    active = {name: value for name, value in typed.model_dump(exclude={"cursor"}).items() if value}
    return await page(
        request,
        caller,
        "operator/trail.html",
        problem=problem,
        typed=typed.model_dump(exclude={"cursor"}),
        found=found,
        meant=meant,
        chains={(chain.service, chain.chain): chain for chain in found.chains},
        did=tag_label,
        writer=await FactWriter.for_caller(caller),
        export_query=urlencode({name: value for name, value in filters.items() if value}),
        choices=choices(caller.language),
        chosen=_name_of(typed.person, found) if _ID.fullmatch(typed.person) else "",
        query=urlencode(active),
        without_person=urlencode({k: v for k, v in active.items() if k != "person"}),
    )


def _request_filters(typed: TrailFilters) -> dict[str, Any]:
    period = validate(_Period, {"since": typed.since or None, "until": typed.until or None})
    return {
        "person_id": typed.person.strip(),
        "tag": typed.what,
        "service": typed.service or None,
        "chain": typed.chain,
        "with_reads": typed.chain.startswith("case:"),
        "stream": typed.stream or None,
        "since": start_of_day(period.since) if period.since else None,
        "until": end_of_day(period.until) if period.until else None,
    }


async def _chain_of_case(caller: Caller, number: str) -> str:
    """Return the key of a case's audit chain. Raises InvalidRequest for an unknown case number."""
    known = full_number(number)
    cases = (await caller.call(ListCases(q=known, limit=1))).items if known else []
    if not cases:
        raise InvalidRequest(errors=[FieldError(field="case", code="no_such_case")])
    return f"case:{cases[0].case_id}"


async def _people_matching(caller: Caller, query: str) -> dict[str, str] | None:
    """Return the names of matching people by id, or None if the query is empty or an id."""
    if not query or _ID.fullmatch(query):
        return None
    users, staff = await asyncio.gather(
        caller.call(ListUsers(q=query, limit=MAX_NAME_MATCHES)),
        caller.call(ListStaff(q=query, limit=MAX_NAME_MATCHES)),
    )
    named = {row.person_id: f"{row.name}, {row.firm_name}" for row in users.items}
    return named | {row.person_id: f"{row.name}, {row.email}" for row in staff.items}


def _name_of(person_id: str, found: WholeTrail) -> str:
    """Return a person's current name, else their logged name, else the end of their id."""
    now = {chain.chain: chain.name for chain in found.chains}.get(f"person:{person_id}", "")
    then = next((e.actor_name for e in found.items if e.actor_id == person_id), "")
    return now or then or person_id[-8:]
