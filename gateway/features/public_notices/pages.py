"""The banners of the notices that are in effect, for the queue and the emergency form."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.features.home.front_page import FrontPageCache
from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from gateway.ui.page import fragment
from gateway.ui.routes import shared_pages

router = shared_pages()


@router.get("/gjelder-na")
async def show_disruptions(request: Request, caller: Public) -> Response:
    holding = await gateway_of(request).part(FrontPageCache).disruptions(caller.utility)
    return fragment(request, caller, "shared/parts/disruptions.html", holding=holding)
