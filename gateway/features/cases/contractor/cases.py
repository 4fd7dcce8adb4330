"""Contractor portal lists of the firm's cases, case invitations and transferred cases."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any, get_args

from fastapi import Query, Request, Response

from gateway.features.cases.contractor.start_page import show_start
from gateway.features.cases.listing import ALL_CASES_TAB, Listing, ListingQuery, View, view_address
from gateway.features.cases.progress import ENDED
from gateway.features.cases.reference_data import reference_data
from gateway.platform.session import Contractor
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import fragment, page, redirect
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.pages import LoadCaseList
from services.cases.contract.operations.parties import (
    AnswerInvitation,
    ListFormerCases,
    ListInvitations,
)
from services.cases.contract.types.enums import FirmTask, Status
from services.cases.contract.types.queue import MAX_TOTAL

router = contractor_pages()
DECIDED: list[Status] = ["approved", "approved_with_conditions", "statement_given"]
PAGE = 25

VIEWS = (
    View(ALL_CASES_TAB, {}),
    View("hos-dere", {"task": get_args(FirmTask), "sort": "due"}, "to_do"),
    View("hos-oss", {"waiting_on": "utility"}, "theirs"),
    View("medvirker", {"shared": True}),
    View("kladder", {"status": ["draft"]}, "drafts"),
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
    rows_only = "hx-request" in request.headers
    wanted = listing.request(PAGE).model_copy(update={"with_total": True})
    content = await caller.call(LoadCaseList(wanted=wanted, rows_only=rows_only))
    values: dict[str, Any] = {
        "found": content.found,
        "others": content.shared,
        "query": listing.query.address,
        "view": listing.view,
        "q": query.q,
        "max_total": MAX_TOTAL,
    }
    if rows_only:
        return fragment(request, caller, "contractor/parts/case_list.html", **values)
    values |= {
        "listing": listing,
        "views": listing.views,
        "statuses": get_args(Status),
        "tasks": get_args(FirmTask),
        "types": (await reference_data(request, caller)).types,
        "counts": content.counts,
        "contacts": {each.person_id: each.name for each in content.contacts},
        "fitters": content.fitters,
        "saved": [(view, view_address(view.filters)) for view in content.views],
    }
    return await page(request, caller, "contractor/cases.html", **values)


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
