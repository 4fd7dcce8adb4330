"""Contractor portal lists of the firm's cases, case invitations and transferred cases."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any, get_args

from fastapi import Query, Request, Response

from gateway.features.cases.listing import ALL_CASES_TAB, Listing, ListingQuery, View, list_context
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, Contractor
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import fragment, page, redirect
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.overview import GetOverview
from services.cases.contract.operations.parties import (
    AnswerInvitation,
    ListFormerCases,
    ListInvitations,
)
from services.cases.contract.types.case import CasePage, CaseRow
from services.cases.contract.types.enums import Status

router = contractor_pages()
ENDED: list[Status] = ["closed", "closed_unanswered", "withdrawn", "lapsed", "dismissed", "refused"]
DECIDED: list[Status] = ["approved", "approved_with_conditions", "statement_given"]
PAGE, FEW = 25, 5

VIEWS = (
    View(ALL_CASES_TAB, {}),
    View("hos-dere", {"waiting_on": "firm", "sort": "due"}),
    View("hos-oss", {"waiting_on": "utility"}),
    View("medvirker", {"shared": True}),
    View("kladder", {"status": ["draft"]}),
    View("avgjort", {"status": DECIDED}),
    View("avsluttet", {"status": ENDED}),
)


@router.get("/saker")
async def show_cases(
    request: Request, caller: Contractor, query: Annotated[ListingQuery, Query()]
) -> Response:
    """Show a filtered tab of the case list. The default first page also lists pending tasks."""
    listing = Listing.of(query, VIEWS)
    if request.headers.get("hx-request"):
        found, others = await _find(caller, listing)
        return fragment(
            request,
            caller,
            "contractor/parts/case_list.html",
            found=found,
            others=others,
            query=listing.query.address,
            view=listing.view,
            q=query.q,
        )
    at_first = listing.view.slug == ALL_CASES_TAB and not query.chosen and not query.cursor
    (found, others), context, overview = await asyncio.gather(
        _find(caller, listing),
        list_context(caller, listing),
        or_none(caller.call(GetOverview())) if at_first else _nothing(),
    )
    values = {"found": found, "others": others, "overview": overview, **context}
    return await page(request, caller, "contractor/cases.html", statuses=get_args(Status), **values)


async def _find(caller: Caller, listing: Listing) -> tuple[CasePage, list[CaseRow]]:
    """Return a page of cases and, on the first page, a few matches shared by other firms."""
    asked = listing.request(PAGE)
    if asked.shared or asked.cursor or asked.status == ["draft"]:
        return await caller.call(asked), []
    elsewhere = asked.model_copy(update={"shared": True, "limit": FEW})
    found, others = await asyncio.gather(caller.call(asked), or_none(caller.call(elsewhere)))
    return found, others.items if others else []


async def _nothing() -> Any:
    return None


@router.get("/saker/invitasjoner")
async def show_invitations(request: Request, caller: Contractor) -> Response:
    """List pending case invitations, then the cases transferred to another firm."""
    invitations, former = await asyncio.gather(
        caller.call(ListInvitations()), caller.call(ListFormerCases())
    )
    return await page(
        request,
        caller,
        "contractor/invitations.html",
        invitations=invitations.items,
        former=former.items,
    )


@router.post("/saker/invitasjoner/{party_id}")
@on_refusal(show_invitations)
async def answer_invitation(request: Request, caller: Contractor, party_id: str) -> Response:
    """Accept or decline a case invitation."""
    accept = (await read_form(request)).text("go") == "accept"
    await submit(request, caller, AnswerInvitation, party_id=party_id, accept=accept)
    return redirect("/saker?vis=medvirker" if accept else "/saker/invitasjoner")
