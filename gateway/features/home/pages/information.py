"""What anybody may read: accessibility, privacy, contact points, notices."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.platform.session import Caller, Public
from gateway.platform.state import gateway_of
from gateway.ui.manual.shipped import shipped_chapter
from gateway.ui.page import fragment, page
from gateway.ui.routes import shared_pages
from gateway.ui.site_context import SiteContextCache

router = shared_pages()


@router.get("/uten-nett")
async def show_offline(request: Request, caller: Public) -> Response:
    """Kept on phones that work without coverage, and shown for pages that are not."""
    return await page(request, caller, "shared/offline.html")


@router.get("/tilgjengelighet")
async def show_accessibility(request: Request, caller: Public) -> Response:
    """What works for whom, and how to tell us when it does not."""
    return await _text(request, caller, "tilgjengelighet")


@router.get("/personvern")
async def show_privacy(request: Request, caller: Public) -> Response:
    """What is kept about people, why and how long."""
    return await _text(request, caller, "personvern")


@router.get("/kontakt")
async def show_contact_points(request: Request, caller: Public) -> Response:
    """Whom one turns to for what, the duty centre first; as last known when a service is away."""
    return await page(request, caller, "shared/contact.html")


@router.get("/varsler")
async def show_notices(request: Request, caller: Public) -> Response:
    """The banners of freeze windows, fetched anew when one has changed."""
    site = await gateway_of(request).part(SiteContextCache).get(caller.utility)
    return fragment(request, caller, "shared/parts/notices.html", site=site)


async def _text(request: Request, caller: Caller, slug: str) -> Response:
    text = shipped_chapter(slug, caller.language)
    return await page(request, caller, "shared/text.html", text=text)
