"""«Nytt i portalen», with what is new since one last looked."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.platform.session import Public, cookies
from gateway.ui.page import page
from gateway.ui.releases import releases
from gateway.ui.routes import shared_pages

router = shared_pages()


@router.get("/nytt")
async def show_releases(request: Request, caller: Public) -> Response:
    """All releases, the newest first; from now on they are read."""
    every = releases()
    response = await page(request, caller, "shared/releases.html", releases=every)
    cookies.know_release(response, every[0].version)
    return response
