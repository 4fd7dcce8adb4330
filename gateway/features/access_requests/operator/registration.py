"""Pages that list, register and correct access requests."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.chassis import clock
from services.documents.contract.operations.access_requests import (
    GetAccessRequest,
    ListAccessRequests,
    RegisterAccessRequest,
    UpdateAccessRequest,
)

router = operator_pages()
Reader = Annotated[Caller, access_to(ListAccessRequests)]
Handler = Annotated[Caller, access_to(RegisterAccessRequest)]


@router.get("/innsyn")
async def show_requests(
    request: Request, caller: Reader, vis: str = "", cursor: str = ""
) -> Response:
    """Show the open requests by deadline, or the answered ones."""
    answered = vis == "besvarte"
    found = await caller.call(ListAccessRequests(answered=answered, cursor=cursor))
    return await page(
        request, caller, "operator/access_requests.html", found=found, answered=answered
    )


@router.get("/innsyn/nytt")
async def show_new(request: Request, caller: Handler, sak: str = "") -> Response:
    """Show the registration form. `sak` is the number of the case that the user came from."""
    return await page(
        request,
        caller,
        "operator/access_request_form.html",
        asked=None,
        case_number=sak,
        today=clock.today().isoformat(),
    )


@router.post("/innsyn/nytt")
@on_refusal(show_new)
async def register(request: Request, caller: Handler) -> Response:
    """Register the request and continue to choosing its documents."""
    form = await read_form(request)
    requested = await submit(request, caller, RegisterAccessRequest, **_details(form))
    return redirect(f"/innsyn/{requested.request_id}/dokumenter?{urlencode(form.texts('sak'))}")


@router.get("/innsyn/{request_id}/endre")
async def show_details(request: Request, caller: Handler, request_id: str) -> Response:
    requested = await caller.call(GetAccessRequest(request_id=request_id))
    return await page(
        request,
        caller,
        "operator/access_request_form.html",
        asked=requested,
        today=clock.today().isoformat(),
    )


@router.post("/innsyn/{request_id}/endre")
@on_refusal(show_details)
async def update(request: Request, caller: Handler, request_id: str) -> Response:
    """Save the corrected details."""
    details = _details(await read_form(request))
    await submit(request, caller, UpdateAccessRequest, request_id=request_id, **details)
    return redirect(f"/innsyn/{request_id}")


def _details(form: PostedForm) -> dict[str, Any]:
    return {
        **form.texts("subject", "requester", "contact"),
        "language": form.text("language") or "nb",
        "is_party": form.text("is_party") == "yes",
        "received_on": form.text("received_on") or None,
        "due_on": form.text("due_on") or None,
    }
