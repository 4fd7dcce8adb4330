"""Pages for accepting an invitation, with an existing account or by creating one."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from fastapi import Request, Response

from gateway.platform.session import Caller, Public, cookies
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import gateway_of
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import HOME_PAGES, enter_portal, has_sms, page, redirect
from gateway.ui.routes import shared_pages
from services.identity.contract.operations.invitations import (
    AcceptInvitation,
    BeginJoining,
    ConfirmJoiningAndLogIn,
    JoinWithoutMobile,
    OpenInvitationLink,
    ResendJoiningCode,
)

router = shared_pages()


@router.get("/invitasjon/{token}")
async def show_invitation(request: Request, caller: Public, token: str) -> Response:
    """Show the invitation and the ways to accept it.

    The link in a mail opens in the language that the inviter chose instead of the default. The
    visitor can then switch it, as on any page.
    """
    offered = await caller.call(OpenInvitationLink(token=token, caller=caller.origin))
    is_from_mail = (
        request.method == "GET" and request.headers.get("sec-fetch-site") != "same-origin"
    )
    if is_from_mail and offered.language != "nb" and not caller.session:
        caller = replace(caller, language=offered.language)
    response = await page(request, caller, "shared/invitation.html", offered=offered, token=token)
    cookies.set_language(response, caller.language)
    return response


@router.post("/invitasjon/{token}")
@on_refusal(show_invitation)
async def answer(request: Request, caller: Public, token: str) -> Response:
    """Accept the invitation as the logged-in user, or start signing up a new user."""
    form = await read_form(request)
    if form.text("go") == "accept":
        joined = await submit(request, caller, AcceptInvitation, token=token)
        gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
        return await page(request, caller, "shared/invitation_joined.html", joined=joined)
    details = {
        "token": token,
        "name": form.text("name"),
        "password": form.data.get("password", ""),
        "language": form.text("language", caller.language),
    }
    mobile = form.text("mobile")
    if not (mobile and has_sms(request)):
        login = await submit(request, caller, JoinWithoutMobile, **details)
        response = redirect(f"/logg-inn/app?bevis={login.proof}")
        cookies.begin_attempt(response, login.attempt)
        return response
    step = await submit(
        request, caller, BeginJoining, **details, mobile=mobile, caller=caller.origin
    )
    return await _code_page(request, caller, token, hint=step.hint, warnings=step.warnings)


@router.get("/invitasjon/{token}/kode")
async def show_code(request: Request, caller: Public, token: str) -> Response:
    """Show the SMS code form, for example after a page reload."""
    hint = (await caller.call(OpenInvitationLink(token=token, caller=caller.origin))).hint
    return await _code_page(request, caller, token, hint=hint)


async def _code_page(request: Request, caller: Caller, token: str, **values: Any) -> Response:
    hint = (await read_form(request)).text("hint")
    shown = {"hint": hint, "warnings": [], "sent_again": False, **values}
    return await page(request, caller, "shared/invitation_code.html", token=token, **shown)


@router.post("/invitasjon/{token}/kode")
@on_refusal(_code_page)
async def verify_code(request: Request, caller: Public, token: str) -> Response:
    """Verify the SMS code, create the account and log in, or resend the code."""
    form = await read_form(request)
    if form.text("go") == "resend":
        await submit(request, caller, ResendJoiningCode, token=token, caller=caller.origin)
        return await _code_page(request, caller, token, sent_again=True)
    code = "".join(form.text("code").split())
    opened = await submit(
        request, caller, ConfirmJoiningAndLogIn, token=token, code=code, caller=caller.origin
    )
    return enter_portal(opened, HOME_PAGES[caller.portal])
