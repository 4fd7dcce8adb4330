"""A firm's start page ("I dag"): today's visits, work in progress, and what is due."""

from __future__ import annotations

import asyncio
from typing import Any

from fastapi import Request, Response

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.ui.agenda import without_cancelled
from gateway.ui.page import fragment, page
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.operations.duties import ListDuties
from services.cases.contract.operations.firm_requests import ListFirmRequests
from services.cases.contract.operations.overview import GetOverview, ListUsualTypes
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CasePage, CaseRow
from services.chassis import clock

FEW = 5
ROWS = 3
"""Rows in each section of the start page. The counts open the whole lists."""


async def show_start(request: Request, caller: Caller) -> Response:
    """Show the start page, or for a live update only the part that changes with the cases."""
    if request.headers.get("hx-request"):
        return fragment(request, caller, "contractor/parts/start.html", **await _pending(caller))
    pending, usual = await asyncio.gather(_pending(caller), or_none(caller.call(ListUsualTypes())))
    return await page(
        request,
        caller,
        "contractor/start.html",
        is_start=True,
        usual_types=usual.items if usual else [],
        **pending,
    )


async def find_cases(caller: Caller, request: ListCases) -> tuple[CasePage, list[CaseRow]]:
    """Return a page of cases and, on the first page, a few matches shared by other firms."""
    if request.shared or request.cursor or request.status == ["draft"]:
        return await caller.call(request), []
    elsewhere = request.model_copy(update={"shared": True, "limit": FEW})
    found, others = await asyncio.gather(caller.call(request), or_none(caller.call(elsewhere)))
    return found, others.items if others else []


async def _pending(caller: Caller) -> dict[str, Any]:
    today = clock.today()
    (latest, others), overview, calendar, work, requests = await asyncio.gather(
        find_cases(caller, ListCases(limit=ROWS)),
        or_none(caller.call(GetOverview())),
        or_none(caller.call(GetCalendar(from_=today, to=today))),
        or_none(caller.call(ListCases(task=["work"], started=True, limit=ROWS))),
        or_none(caller.call(ListFirmRequests())),
    )
    started = work.items if work else []
    shown = {row.case_id for row in started}
    agenda = without_cancelled(calendar.items) if calendar else []
    visits = sum(entry.kind == "order" for entry in agenda)
    has_one_duty = overview is not None and overview.duties == 1
    duties = await or_none(caller.call(ListDuties(limit=1))) if has_one_duty else None
    return {
        "only_duty": duties.items[0] if duties and duties.items else None,
        "overview": overview,
        "agenda": sorted(agenda, key=lambda entry: entry.kind != "order")[: max(ROWS, visits)],
        "agenda_total": len(agenda),
        "work": started,
        "due": [x for x in overview.next if x.case_id not in shown][:ROWS] if overview else [],
        "requests": requests.items if requests else [],
        "latest": latest.items,
        "others": others,
    }
