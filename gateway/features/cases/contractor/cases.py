"""Contractor portal lists of the firm's cases, case invitations and transferred cases."""

from __future__ import annotations

import asyncio
from typing import Annotated, get_args

from fastapi import Query, Request, Response

from gateway.features.cases.contractor.start_page import find_cases, show_start
from gateway.features.cases.listing import ALL_CASES_TAB, Listing, ListingQuery, View, list_context
from gateway.platform.rpc import or_none
from gateway.platform.session import Contractor
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import fragment, page, redirect
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.overview import ListFitters
from services.cases.contract.operations.parties import (
    AnswerInvitation,
    ListFormerCases,
    ListInvitations,
)
from services.cases.contract.types.enums import FirmTask, Status

router = contractor_pages()
ENDED: list[Status] = ["closed", "closed_unanswered", "withdrawn", "lapsed", "dismissed", "refused"]
DECIDED: list[Status] = ["approved", "approved_with_conditions", "statement_given"]
PAGE = 25

VIEWS = (
    View(ALL_CASES_TAB, {}),
    View("hos-dere", {"task": get_args(FirmTask), "sort": "due"}),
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
    """Show a filtered tab of the case list, or the start page if the address selects none."""
    if query == ListingQuery():
        return await show_start(request, caller)
    listing = Listing.of(query, VIEWS)
    requested = listing.request(PAGE)
    if request.headers.get("hx-request"):
        found, others = await find_cases(caller, requested)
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
    (found, others), context, fitters = await asyncio.gather(
        find_cases(caller, requested),
        list_context(caller, listing),
        or_none(caller.call(ListFitters())),
    )
    return await page(
        request,
        caller,
        "contractor/cases.html",
        found=found,
        others=others,
        statuses=get_args(Status),
        tasks=get_args(FirmTask),
        fitters=fitters.items if fitters else [],
        **context,
    )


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
