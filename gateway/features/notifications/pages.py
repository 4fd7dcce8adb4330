"""Pages for a user's notification preferences, in general and per case."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.platform.session import SignedIn
from gateway.ui.delivery_labels import sent_message
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import has_sms, page, redirect
from gateway.ui.routes import shared_pages
from services.notify.contract.operations.preferences import (
    GetPreferences,
    MuteCase,
    SetPreferences,
)

router = shared_pages()
TICKED = ("texts", "gathered", "quiet_days_off")


@router.get("/min-side/varsler")
async def show_preferences(request: Request, caller: SignedIn) -> Response:
    """Show the user's notification preferences and the notifications that cannot be disabled."""
    own = await caller.call(GetPreferences())
    always = sorted({sent_message(key, caller.language) for key in own.always}, key=str.casefold)
    saved = "lagret" in request.query_params
    template = "shared/notifications.html"
    return await page(request, caller, template, own=own, always=always, saved=saved)


@router.post("/min-side/varsler")
@on_refusal(show_preferences)
async def choose(request: Request, caller: SignedIn) -> Response:
    """Save the notification preferences, which apply from the next message."""
    form = await read_form(request)
    ticked = {name: name in form.all("chosen") for name in TICKED}
    if caller.portal == "operator":
        ticked["new_work"] = "new_work" in form.all("chosen")
    if not has_sms(request):  # the form does not ask
        ticked["texts"] = True
    hours = form.texts("quiet_from", "quiet_until") if has_sms(request) else {}
    await submit(request, caller, SetPreferences, **ticked, **hours)
    return redirect("/min-side/varsler?lagret=1")


@router.get("/min-side/varsler/{case_id}")
async def show_case(request: Request, caller: SignedIn, case_id: str) -> Response:
    """Show whether the user has muted a case."""
    own = await caller.call(GetPreferences())
    muted = case_id in {each.case_id for each in own.muted}
    template = "shared/case_notifications.html"
    return await page(request, caller, template, case_id=case_id, muted=muted)


@router.post("/min-side/varsler/{case_id}")
@on_refusal(show_case)
async def mute(request: Request, caller: SignedIn, case_id: str) -> Response:
    """Mute or unmute a case. Mandatory notifications are sent either way."""
    muted = (await read_form(request)).text("muted") == "yes"
    await submit(request, caller, MuteCase, case_id=case_id, muted=muted)
    return redirect(f"/min-side/varsler/{case_id}")
