"""Contractor portal pages for public notices about the water supply ("Driftsmeldinger")."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.home.front_page import FrontPageCache
from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from gateway.ui.page import fragment, page
from gateway.ui.routes import contractor_pages
from services.notify.contract.operations.public_notices import GetPublicNotice, ListPublicNotices

router = contractor_pages()


@router.get("/driftsmeldinger")
async def show_notices(
    request: Request, caller: Public, cursor: Annotated[str, Query(max_length=64)] = ""
) -> Response:
    """List public notices, the latest update of each. For htmx, render the front page's banners."""
    if request.headers.get("hx-request"):
        front = await gateway_of(request).part(FrontPageCache).get(caller.utility)
        template = "shared/parts/public_notice_bars.html"
        return fragment(request, caller, template, holding=front.notices)
    found = await caller.call(ListPublicNotices(utility=caller.utility, cursor=cursor))
    return await page(
        request, caller, "contractor/public_notices.html", notices=found.items, next=found.next
    )


@router.get("/driftsmeldinger/{notice_id}")
async def show_notice(request: Request, caller: Public, notice_id: str) -> Response:
    """Show a public notice's series of updates, newest first."""
    found = await caller.call(GetPublicNotice(utility=caller.utility, notice_id=notice_id))
    return await page(request, caller, "contractor/public_notice.html", matter=found.items)
