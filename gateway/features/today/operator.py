"""The staff's start page."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.features.today.work_lists import load_waiting
from gateway.platform.session import Caller, operator
from gateway.platform.state import gateway_of
from gateway.ui.page import fragment, modules_off, page, redirect
from gateway.ui.routes import operator_pages
from gateway.ui.site_context import SiteContextCache
from services.chassis.messages.waiting_work import MAX_COUNT

router = operator_pages()
Staff = Annotated[Caller, operator()]
MAX_WAIT = 3.0
"""Seconds that the page waits for a service before it says that some work may be missing."""


@router.get("/start")
async def show_start(request: Request, caller: Staff) -> Response:
    """Redirect to the start page after login, or to the checklist of a portal that is not open."""
    site = await gateway_of(request).part(SiteContextCache).get(caller.utility)
    is_setting_up = site.is_opening and caller.actor.has("administrator")
    return redirect("/oppsett/klart" if is_setting_up else "/i-dag")


@router.get("/i-dag")
async def show_today(request: Request, caller: Staff) -> Response:
    """Show all that waits for the caller's roles."""
    off = modules_off(request, caller)
    waiting = await load_waiting(caller, off, within=MAX_WAIT, with_items=True)
    values: dict[str, Any] = {"waiting": waiting, "max_count": MAX_COUNT}
    if request.headers.get("hx-request"):
        return fragment(request, caller, "operator/parts/waiting_work.html", **values)
    return await page(request, caller, "operator/today.html", on_call=waiting.on_call, **values)
