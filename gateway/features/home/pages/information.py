"""Public information pages: accessibility, privacy, contact points and freeze banners."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, Public
from gateway.platform.state import gateway_of
from gateway.ui.manual.shipped import shipped_chapter
from gateway.ui.page import features_off, fragment, page
from gateway.ui.routes import shared_pages
from gateway.ui.site_context import SiteContextCache
from services.chassis.messages import utility_shown
from services.identity.contract.operations.utilities import GetLegalNotices

router = shared_pages()


@router.get("/tilgjengelighet")
async def show_accessibility(request: Request, caller: Public) -> Response:
    return await _text(request, caller, "tilgjengelighet", "shared/accessibility.html")


@router.get("/personvern")
async def show_privacy(request: Request, caller: Public) -> Response:
    return await _text(request, caller, "personvern", "shared/privacy_statement.html")


@router.get("/kontakt")
async def show_contact_points(request: Request, caller: Public) -> Response:
    """Show the contact points, duty centre first, from the cache if a service is down."""
    return await page(request, caller, "shared/contact.html")


@router.get("/varsler")
async def show_notices(request: Request, caller: Public) -> Response:
    """Render the freeze window banners, which open pages reload after a change."""
    site = await gateway_of(request).part(SiteContextCache).get(caller.utility)
    return fragment(request, caller, "shared/parts/notices.html", site=site)


async def _text(request: Request, caller: Caller, slug: str, template: str) -> Response:
    """Show a shipped text with the utility's own details, or alone while identity is down."""
    text = shipped_chapter(slug, caller.language, features_off(request, caller))
    legal = await or_none(caller.call(GetLegalNotices(utility=utility_shown(caller.utility))))
    return await page(request, caller, template, text=text, legal=legal)
