"""The page that devices cache and show when the network fails."""

from __future__ import annotations

import asyncio

from fastapi import Request, Response

from gateway.platform.session import Public
from gateway.ui.page import page
from gateway.ui.routes import shared_pages
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.operations.jobs import ListJobs

router = shared_pages()


@router.get("/uten-nett")
async def show_offline(request: Request, caller: Public) -> Response:
    """Show the duty number and, to a firm's user, their jobs and the one-page forms.

    Fails while the cases service is unavailable, so that a device retains its previous copy.
    """
    if not caller.actor.firm_id:
        return await page(request, caller, "shared/offline.html", jobs=None)
    jobs, catalogue = await asyncio.gather(
        caller.call(ListJobs()), caller.call(ListCaseTypes(utility=caller.utility))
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
        quick_types=quick_types if actor.has("firm_admin", "applicant") else [],
    )
