"""The introduction: a few steps for whoever is new to a portal, shown once by itself."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.login.pages.login import HOME
from gateway.platform.session import SignedIn
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import gateway_of
from gateway.ui.forms import submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import shared_pages
from services.identity.contract.operations.people import EndIntroduction

router = shared_pages()
PATH = "/velkommen"


@router.get(PATH)
async def show_introduction(
    request: Request, caller: SignedIn, steg: Annotated[int, Query(ge=1, le=3)] = 1
) -> Response:
    """One step; the first page of a new person has it on top, and fetches the next from here."""
    return await page(request, caller, "shared/introduction.html", step=steg)


@router.post(PATH)
async def end_introduction(request: Request, caller: SignedIn) -> Response:
    """Seen, or passed over: on to the work."""
    await submit(request, caller, EndIntroduction)
    gateway_of(request).part(SessionCheck).forget(caller.secret, caller.portal)
    return redirect(HOME[caller.portal])
