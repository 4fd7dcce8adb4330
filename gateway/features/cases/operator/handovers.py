"""Bulk reassignment of cases to one colleague, for example during sick leave."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any

from fastapi import Query, Request, Response

from gateway.features.cases.listing import ListingQuery
from gateway.features.cases.queue_tabs import queue_listing
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.handling import AssignCases
from services.cases.contract.operations.zones import ListCaseworkers

router = operator_pages()
Caseworker = Annotated[Caller, access_to(AssignCases)]
Asked = Annotated[ListingQuery, Query()]
PAGE = 100


@router.get("/fordel")
async def show_handover(request: Request, caller: Caseworker, query: Asked) -> Response:
    """Show the filtered cases with checkboxes for reassignment."""
    return await _handover_page(request, caller, query)


async def _handover_page(
    request: Request, caller: Caller, query: ListingQuery, **more: Any
) -> Response:
    listing = queue_listing(caller.actor, query)
    found, people = await asyncio.gather(
        caller.call(listing.request(PAGE)), caller.call(ListCaseworkers())
    )
    every = [case.case_id for case in found.items] if "alle" in request.query_params else []
    values = {
        "cases": found.items,
        "next": found.next,
        "query": listing.query.address,
        "people": people.items,
        "ticked": (await read_form(request)).all("case_ids") or every,
        "report": None,
    }
    return await page(request, caller, "operator/handovers.html", **{**values, **more})


@router.post("/fordel")
@on_refusal(show_handover)
async def hand_over(request: Request, caller: Caseworker, query: Asked) -> Response:
    """Reassign the selected cases and show each result above the remaining cases."""
    form = await read_form(request)
    case_ids, person_id = form.all("case_ids"), form.text("person_id")
    holders = {each: had for each in case_ids if (had := form.text(f"had.{each}"))}
    named = {"case_ids": case_ids, "instead_of": holders, "person_id": person_id}
    report = await submit(request, caller, AssignCases, **named)
    done = {"report": report, "receiver": person_id, "ticked": [], "status": 201}
    return await _handover_page(request, caller, query, **done)
