"""Pages for a user's training sandbox ("Øving"): entering it, its tasks and unsent messages."""

from __future__ import annotations

import asyncio
from typing import Annotated
from urllib.parse import urlencode

from fastapi import Depends, Query, Request, Response
from starlette.responses import RedirectResponse

from gateway.features.practice.fill import PracticeFilling
from gateway.features.practice.tasks import progress_of
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import RemoteRefusal, or_none
from gateway.platform.session import Access, Caller, SignedIn, cookies
from gateway.platform.state import gateway_of
from gateway.ui.forms import on_refusal
from gateway.ui.page import SEE_OTHER, local_path, page, redirect
from gateway.ui.routes import shared_pages
from services.chassis.messages import is_practice
from services.identity.contract.operations.practice import EnterPractice, OpenPractice
from services.notify.contract.operations.practice import ListPracticeMessages

router = shared_pages()
HOME = "/oving"
OTHER_SIDE = {"contractor": "operator", "operator": "contractor"}
Arriving = Annotated[Caller, Depends(Access("public", look=False))]
Path = Annotated[str, Query(max_length=200)]


@router.get(HOME)
async def show_practice(request: Request, caller: SignedIn) -> Response:
    """Show the training sandbox's tasks and messages.

    On a real utility's portal, open the user's sandbox and redirect to it instead.
    """
    if not is_practice(caller.utility):
        return await _open_practice(request, caller, OpenPractice())
    progress, sent = await asyncio.gather(
        progress_of(caller), or_none(caller.call(ListPracticeMessages()))
    )
    return await page(
        request,
        caller,
        "shared/practice.html",
        progress=progress,
        messages=sent.items if sent else [],
    )


@router.get(f"{HOME}/inn")
async def enter_practice(
    request: Request, caller: Arriving, billett: Path = "", til: Path = HOME
) -> Response:
    """Exchange a one-time ticket for a session in the user's training sandbox.

    This works only on the training host, so no real session is replaced.
    """
    if not gateway_of(request).portals.is_for_training(caller.default_utility):
        raise PageNotFound
    response = redirect(local_path(til, HOME))
    try:
        opened = await caller.call(EnterPractice(ticket=billett or "-", caller=caller.origin))
    except RemoteRefusal:  # used ticket: the user is logged in or must start again
        return response
    cookies.open_session(response, opened)
    cookies.set_device(response, opened.known_as)
    return response


@router.get(f"{HOME}/bytt")
async def change_sides(
    request: Request, caller: SignedIn, til: Path = HOME, kollega: Path = ""
) -> Response:
    """Switch between the contractor and operator portals of the training sandbox.

    With `kollega`, switch to another staff member instead.
    """
    if not is_practice(caller.utility):
        raise PageNotFound
    portal = "operator" if kollega else OTHER_SIDE[caller.portal]
    requested = OpenPractice.model_validate({"portal": portal, "as_colleague": bool(kollega)})
    return await _open_practice(request, caller, requested, til)


@router.get(f"{HOME}/ut")
async def leave(request: Request, caller: SignedIn) -> Response:
    """Return to the real portal. The training sandbox remains until the nightly cleanup."""
    if not is_practice(caller.utility):
        raise PageNotFound
    return RedirectResponse(gateway_of(request).portals.url_of(caller.portal), SEE_OTHER)


@router.post(f"{HOME}/nullstill")
@on_refusal(show_practice)
async def reset_practice(request: Request, caller: SignedIn) -> Response:
    """Reset the user's training sandbox to its initial cases."""
    if not is_practice(caller.utility):
        raise PageNotFound
    return await _open_practice(request, caller, OpenPractice(afresh=True))


async def _open_practice(
    request: Request, caller: Caller, requested: OpenPractice, til: str = HOME
) -> Response:
    """Open a training sandbox and redirect to the training portal with a one-time ticket.

    Other portals must link here with GET, because the CSP forbids cross-site form targets.
    """
    gateway = gateway_of(request)
    door = await caller.call(requested)
    if door.cast:
        gateway.part(PracticeFilling).begin(door.cast)
    home = gateway.portals.url_of(door.portal, door.utility)
    query = urlencode({"billett": door.ticket, "til": local_path(til, HOME)})
    return RedirectResponse(f"{home}{HOME}/inn?{query}", SEE_OTHER)
