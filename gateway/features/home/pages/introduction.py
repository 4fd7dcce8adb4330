"""The onboarding steps that are shown once to a portal's new users."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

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
async def show_introduction(
    request: Request, caller: SignedIn, steg: Annotated[int, Query(ge=1, le=3)] = 1
) -> Response:
    """Show an onboarding step. A new user's first page embeds one and loads the next here."""
    return await page(request, caller, "shared/introduction.html", step=steg)


@router.post(PATH)
async def end_introduction(request: Request, caller: SignedIn) -> Response:
    """Mark the onboarding as finished or skipped, and redirect to the home page."""
    await submit(request, caller, EndIntroduction)
    gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
    return redirect(HOME_PAGES[caller.portal])
