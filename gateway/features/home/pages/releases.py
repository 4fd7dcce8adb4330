"""The release notes page ("Nytt i portalen")."""

from __future__ import annotations

from typing import Any

from fastapi import Request, Response

from gateway.platform.session import Public, cookies
from gateway.ui.page import page
from gateway.ui.releases import releases, unread_releases
from gateway.ui.routes import shared_pages

router = shared_pages()


@router.get("/nytt")
async def show_releases(request: Request, caller: Public) -> Response:
    """List the release notes, newest first, and mark them as read in a cookie."""
    every = releases()
    values: dict[str, Any] = {"releases": every, "unread_releases": unread_releases(request)}
    response = await page(request, caller, "shared/releases.html", **values)
    cookies.set_read_release(response, every[0].version)
    return response
