"""Public information pages: accessibility, privacy, contact points and freeze banners."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.platform.session import Caller, Public
from gateway.platform.state import gateway_of
from gateway.ui.manual.shipped import shipped_chapter
from gateway.ui.page import fragment, page
from gateway.ui.routes import shared_pages
from gateway.ui.site_context import SiteContextCache

router = shared_pages()


@router.get("/tilgjengelighet")
async def show_accessibility(request: Request, caller: Public) -> Response:
    """Show the accessibility statement."""
    return await _text(request, caller, "tilgjengelighet")


@router.get("/personvern")
async def show_privacy(request: Request, caller: Public) -> Response:
    """Show the privacy statement."""
    return await _text(request, caller, "personvern")


@router.get("/kontakt")
async def show_contact_points(request: Request, caller: Public) -> Response:
    """Show the contact points, duty centre first, from the cache if a service is down."""
    return await page(request, caller, "shared/contact.html")


@router.get("/varsler")
async def show_notices(request: Request, caller: Public) -> Response:
    """Render the freeze window banners, which open pages reload after a change."""
    site = await gateway_of(request).part(SiteContextCache).get(caller.utility)
    return fragment(request, caller, "shared/parts/notices.html", site=site)


async def _text(request: Request, caller: Caller, slug: str) -> Response:
    text = shipped_chapter(slug, caller.language)
    return await page(request, caller, "shared/text.html", text=text)
