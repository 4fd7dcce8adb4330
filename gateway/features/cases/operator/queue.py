"""Operator portal pages for the case queue, unanswered deficiency letters and statistics."""

from __future__ import annotations

import asyncio
from collections.abc import Collection
from typing import Annotated, Any, get_args

from fastapi import Query, Request, Response
from pydantic import Field

from gateway.features.cases.case_export import FALLBACK
from gateway.features.cases.listing import ALL_CASES_TAB, Listing, ListingQuery, View, list_context
from gateway.features.cases.start import start_page
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, operator
from gateway.platform.texts import texts
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import fragment, page, redirect
from gateway.ui.period import Period
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.catalogue import GetCaseType
from services.cases.contract.operations.deficiencies import (
    CloseUnansweredCases,
    GetDeficiencyStatistics,
    ListUnanswered,
)
from services.cases.contract.operations.overview import CountCases
from services.cases.contract.operations.zones import ListZones
from services.cases.contract.readers import STAFF_READERS
from services.cases.contract.types.enums import Status, Texts
from services.cases.contract.types.zones import Zones

router = operator_pages()
Staff = Annotated[Caller, operator()]
PAGE = 50

VIEWS = (
    View("aktive", {"waiting_on": "utility", "sort": "due"}),
    View("mine", {"assignee": "me", "waiting_on": "somebody", "sort": "due"}),
    View("ufordelte", {"assignee": "none", "waiting_on": "utility", "sort": "due"}),
    View("fordeling", {"zone": FALLBACK, "waiting_on": "utility", "sort": "due"}),
    View("godkjenning", {"status": ["awaiting_approval"], "sort": "due"}),
    View("hos-foretak", {"waiting_on": "firm", "sort": "due"}),
    View(ALL_CASES_TAB, {"sort": "-updated"}),
)


@router.get("/start")
async def show_start(caller: Staff) -> Response:
    """Redirect to the start page for the user's roles after login."""
    return redirect(start_page(caller.actor))


@router.get("/")
async def show_queue(
    request: Request, caller: Staff, query: Annotated[ListingQuery, Query()]
) -> Response:
    """Show a filtered tab of the queue. Staff without case access go to their start page."""
    if not caller.actor.has(*STAFF_READERS):
        return redirect(start_page(caller.actor))
    listing = Listing.of(query, VIEWS)
    if request.headers.get("hx-request"):
        found = await caller.call(listing.request(PAGE))
        values = {"found": found, "query": listing.query.address, "view": listing.view}
        part = "operator/parts/queue_list.html"
        return fragment(request, caller, part, q=query.q, **values)
    found, context, zones, to_approve = await asyncio.gather(
        caller.call(listing.request(PAGE)),
        list_context(caller, listing),
        or_none(caller.call(ListZones(outlines=False))),
        _count_to_approve(caller),
    )
    return await page(
        request,
        caller,
        "operator/queue.html",
        found=found,
        statuses=[status for status in get_args(Status) if status != "draft"],
        zones=_zone_choices(caller, zones),
        to_approve=to_approve,
        **context,
    )


class NextQuery(ListingQuery):
    """The query of the list from which a case was opened, and the ids of the following cases."""

    sak: str = Field(default="", max_length=100)
    etter: list[str] = Field(default=[], max_length=PAGE)


@router.get("/neste")
async def open_next(caller: Staff, query: Annotated[NextQuery, Query()]) -> Response:
    """Redirect to the next case that is still in the list, or else to the list's first case.

    Redirects to the list itself if it has no other case.
    """
    if not caller.actor.has(*STAFF_READERS):
        return redirect(start_page(caller.actor))
    listing = Listing.of(query, VIEWS)
    found = await caller.call(listing.request(PAGE))
    others = [case.case_id for case in found.items if case.case_id != query.sak]
    following = [each for each in query.etter if each in others] or others
    return redirect(f"/saker/{following[0]}" if following else f"/?{listing.query.address}")


async def _count_to_approve(caller: Caller) -> int:
    """Count the cases awaiting approval for the tab's badge. Zero for non-approvers."""
    if not caller.actor.has("approver"):
        return 0
    found = await or_none(caller.call(CountCases(status=["awaiting_approval"])))
    return found.count if found else 0


def _zone_choices(caller: Caller, zones: Zones | None) -> list[tuple[str, str]]:
    """Return the zone options sorted by name, followed by the manual routing queue."""
    named = [(zone.code, zone.name) for zone in zones.items] if zones else []
    by_hand = texts().text("zones.by_hand", caller.language)
    return [*sorted(named, key=lambda zone: zone[1]), (FALLBACK, by_hand)]


@router.get("/ubesvarte")
async def show_unanswered(request: Request, caller: Staff) -> Response:
    """List unanswered deficiency letters, longest overdue first."""
    return await _unanswered_page(request, caller)


async def _unanswered_page(request: Request, caller: Caller, **more: Any) -> Response:
    found = await caller.call(ListUnanswered())
    form = await read_form(request)
    values = {
        "rows": found.items,
        "by_case": {row.case_id: row for row in found.items},
        "may_close": caller.actor.has("approver"),
        "chosen": form.all("case_ids"),
        "reason": form.text("reason"),
        "report": None,
        **more,
    }
    return await page(request, caller, "operator/unanswered.html", **values)


@router.post("/ubesvarte")
@on_refusal(show_unanswered)
async def close_unanswered(request: Request, caller: Staff) -> Response:
    """Preview the closing of the selected unanswered cases, or close them once confirmed."""
    form = await read_form(request)
    report = await submit(
        request,
        caller,
        CloseUnansweredCases,
        case_ids=form.all("case_ids"),
        reason=form.text("reason"),
        dry_run=form.text("go") != "close",
    )
    status = None if report.dry_run else 201
    return await _unanswered_page(request, caller, report=report, status=status)


@router.get("/statistikk")
async def show_statistics(
    request: Request, caller: Staff, period: Annotated[Period, Query()]
) -> Response:
    """Show statistics on the items and reasons in deficiency letters."""
    counted, problem = await period.count(caller, GetDeficiencyStatistics)
    steps = await _step_titles(caller, {row.type for row in counted.items})
    template = "operator/statistics.html"
    return await page(request, caller, template, problem=problem, counted=counted, steps=steps)


async def _step_titles(caller: Caller, codes: Collection[str]) -> dict[tuple[str, str], Texts]:
    """Return the latest step titles by case type and step key, omitting unavailable types."""
    found = await asyncio.gather(
        *(or_none(caller.call(GetCaseType(utility=caller.utility, code=code))) for code in codes)
    )
    return {(each.code, step.key): step.title for each in found if each for step in each.steps}
