"""The page that devices cache and show when the network fails."""

from __future__ import annotations

import asyncio
from datetime import timedelta

from fastapi import Request, Response

from gateway.platform.session import Public
from gateway.ui.agenda import without_cancelled
from gateway.ui.page import page
from gateway.ui.routes import shared_pages
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.operations.jobs import MAX_APPROVED, ListJobs
from services.chassis import clock

router = shared_pages()
VISITS_AHEAD = timedelta(days=3)
"""A copy from Friday still has Monday's visits."""


@router.get("/uten-nett")
async def show_offline(request: Request, caller: Public) -> Response:
    """Show the duty number and, to a firm's user, their jobs and the one-page forms.

    Fails while the cases service is unavailable, so that a device retains its previous copy.
    """
    if not caller.actor.firm_id:
        return await page(request, caller, "shared/offline.html", jobs=None)
    today = clock.today()
    jobs, catalogue, calendar = await asyncio.gather(
        caller.call(ListJobs(approved=MAX_APPROVED)),
        caller.call(ListCaseTypes(utility=caller.utility)),
        caller.call(GetCalendar(from_=today, to=today + VISITS_AHEAD)),
    )
    actor = caller.actor
    quick_types = [
        each
        for each in catalogue.items
        if each.quick and each.open and not actor.professions.isdisjoint(each.professions)
    ]
    return await page(
        request,
        caller,
        "shared/offline.html",
        jobs=jobs.items,
        visits=[each for each in without_cancelled(calendar.items) if each.kind == "order"],
        quick_types=quick_types if actor.has("firm_admin", "applicant") else [],
    )
