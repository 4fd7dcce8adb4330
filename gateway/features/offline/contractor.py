"""The web app manifest, which lets a browser install the contractor portal."""

from __future__ import annotations

from fastapi import Request
from fastapi.responses import JSONResponse

from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from gateway.platform.texts import texts
from gateway.ui.assets import assets
from gateway.ui.page import HOME_PAGES
from gateway.ui.routes import contractor_pages
from gateway.ui.site_context import SiteContextCache

router = contractor_pages()
ICON_SIZES = (192, 512)
SHORTCUTS = {"/saker/ny": "cases.new", "/uten-nett": "offline.jobs", "/akutt": "emergency.report"}


@router.get("/manifest.webmanifest")
async def show_manifest(request: Request, caller: Public) -> JSONResponse:
    """Describe the app. It is named after the utility, since a firm may install several."""
    site = await gateway_of(request).part(SiteContextCache).get(caller.utility)
    t = texts().bound(caller.language)
    manifest = {
        "id": "/",
        "name": f"{t('portal.contractor')} – {site.utility.short_name}",
        "short_name": site.utility.short_name,
        "lang": caller.language,
        "start_url": HOME_PAGES["contractor"],
        "scope": "/",
        "display": "standalone",
        "background_color": "#ffffff",
        "theme_color": "#ffffff",
        "icons": [
            {
                "src": assets().url(f"icon-{size}.png"),
                "sizes": f"{size}x{size}",
                "type": "image/png",
                "purpose": "any maskable",
            }
            for size in ICON_SIZES
        ],
        "shortcuts": [{"name": t(key), "url": url} for url, key in SHORTCUTS.items()],
    }
    headers = {"Cache-Control": "private, max-age=86400", "Vary": "Accept-Language"}
    return JSONResponse(manifest, media_type="application/manifest+json", headers=headers)
