"""The user's own pages ("Min side"): profile, activity, language and personal data."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.accounts.audit_logs import own_activity
from gateway.features.accounts.own_data import as_file, start_export
from gateway.platform.rpc import or_none
from gateway.platform.session import Public, SignedIn, cookies
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import gateway_of
from gateway.ui.audit_labels import tag_label
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import local_path, page, redirect
from gateway.ui.routes import shared_pages
from services.chassis.i18n import as_language
from services.identity.contract.operations.people import GetMe, UpdateMe
from services.identity.contract.operations.privacy import EraseMe
from services.identity.contract.operations.sessions import ActFor

router = shared_pages()


@router.get("/min-side")
async def show_me(request: Request, caller: SignedIn) -> Response:
    """Show the user's profile and links to their settings."""
    return await page(request, caller, "shared/me.html", me=await caller.call(GetMe()))


@router.post("/min-side/foretak")
async def act_for(request: Request, caller: SignedIn) -> Response:
    """Switch the session's active firm or utility."""
    form = await read_form(request)
    firm_id, _, utility = form.text("acting").partition("@")
    await submit(request, caller, ActFor, firm_id=firm_id, utility=utility)
    gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
    return redirect(local_path(form.text("til"), "/min-side"))


@router.post("/sprak")
async def choose_language(request: Request, caller: Public) -> Response:
    """Save the language in a cookie and the profile, then return to the previous page."""
    form = await read_form(request)
    language = as_language(form.text("language"), caller.language)
    if caller.session:
        await or_none(submit(request, caller, UpdateMe, language=language))
        gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
    response = redirect(local_path(form.text("til")))
    cookies.set_language(response, language)
    return response


@router.get("/min-side/aktivitet")
async def show_activity(
    request: Request, caller: SignedIn, cursor: Annotated[str, Query(max_length=100)] = ""
) -> Response:
    """List the user's actions on cases, documents and messages, newest first."""
    found = await own_activity(caller, cursor)
    chains = {(chain.service, chain.chain): chain for chain in found.chains}
    return await page(
        request, caller, "shared/activity.html", found=found, chains=chains, did=tag_label
    )


@router.get("/min-side/personvern")
async def show_privacy(request: Request, caller: SignedIn) -> Response:
    """Show the options to export personal data or delete the account."""
    return await page(request, caller, "shared/privacy.html", unsure=False, missing=[])


@router.get("/min-side/mine-data.json")
async def download_own_data(
    request: Request, caller: SignedIn, likevel: Annotated[str, Query(max_length=1)] = ""
) -> Response:
    """Download the personal data export. If a service is down, first ask whether to proceed."""
    gathering = await start_export(caller)
    if gathering.missing and not likevel:
        missing = [each.part for each in gathering.missing]
        return await page(
            request, caller, "shared/privacy.html", status=503, unsure=False, missing=missing
        )
    return as_file(gathering)


@router.post("/min-side/slett-bruker")
@on_refusal(show_privacy)
async def erase_me(request: Request, caller: SignedIn) -> Response:
    """Delete the user's account permanently. Requires the confirmation checkbox."""
    if (await read_form(request)).text("sure") != "yes":
        return await page(
            request, caller, "shared/privacy.html", status=422, unsure=True, missing=[]
        )
    await submit(request, caller, EraseMe)
    gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
    response = await page(request, caller.signed_out(), "shared/erased.html")
    cookies.end_session(response)
    return response
