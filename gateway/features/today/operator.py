"""The "Today" page of the operator portal."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Request, Response

from gateway.features.cases.start import start_page
from gateway.features.today.work_lists import PAGE, WORK_LISTS
from gateway.platform.modules import is_served
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, operator
from gateway.ui.page import modules_off, page, redirect
from gateway.ui.routes import operator_pages

router = operator_pages()
MAX_WAIT = 3.0
"""Seconds that the page waits for a list before it shows that list as unavailable."""


@router.get("/i-dag")
async def show_today(request: Request, caller: Annotated[Caller, operator()]) -> Response:
    """Show the work lists of the caller's roles. Other roles go to their own start page."""
    off = modules_off(request, caller)
    lists = [
        each for each in WORK_LISTS if caller.actor.has(each.role) and is_served(each.href, off)
    ]
    if not lists:
        return redirect(start_page(caller.actor, off))
    loaded = await asyncio.gather(*(or_none(each.load(caller), within=MAX_WAIT) for each in lists))
    found = list(zip(lists, loaded, strict=True))
    return await page(
        request,
        caller,
        "operator/today.html",
        waiting=[(each, items) for each, items in found if items],
        empty=[each for each, items in found if items == []],
        unavailable=[each for each, items in found if items is None],
        max_count=PAGE,
    )
