"""A short introduction to the portal, which the help page links to."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.platform.session import SignedIn
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import gateway_of
from gateway.ui.forms import submit
from gateway.ui.page import HOME_PAGES, page, redirect
from gateway.ui.routes import shared_pages
from services.identity.contract.operations.people import EndIntroduction

router = shared_pages()
PATH = "/velkommen"


@router.get(PATH)
async def show_introduction(request: Request, caller: SignedIn) -> Response:
    """Show what the portal is for, where the user's work is, and where to get help."""
    return await page(request, caller, "shared/introduction.html")


@router.post(PATH)
async def end_introduction(request: Request, caller: SignedIn) -> Response:
    """Mark the introduction as read, and redirect to the home page."""
    await submit(request, caller, EndIntroduction)
    gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
    return redirect(HOME_PAGES[caller.portal])
