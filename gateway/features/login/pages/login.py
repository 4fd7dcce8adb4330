"""The login pages: a passkey, or email and password and then a second factor."""

from __future__ import annotations

import asyncio
import hashlib
import hmac
import json
from typing import Annotated, Any
from urllib.parse import quote

from fastapi import Depends, Query, Request, Response

from gateway.features.accounts.pages.chosen_firm import (
    ChosenFirm,
    FirmPreselection,
    chosen_firm,
    offer_switch,
)
from gateway.platform.rpc import CallTimedOut, or_none
from gateway.platform.session import Caller, Public, SignedIn, cookies
from gateway.platform.session.check import SessionCheck
from gateway.platform.session.cookies import login_attempt, read_json_cookie
from gateway.platform.state import gateway_of
from gateway.ui.forms import FAILURES, problem_for, read_form, submit, with_idempotency_key
from gateway.ui.page import HOME_PAGES, enter_portal, local_path, page, redirect
from gateway.ui.routes import shared_pages
from services.chassis import ids
from services.identity.contract.operations.login import (
    BeginLogin,
    CompleteFactor,
    GetLoginOptions,
    LogInWithPasskey,
    ResendCode,
)
from services.identity.contract.operations.login_provider import GetStaffLogin
from services.identity.contract.operations.sessions import EndSession
from services.identity.contract.types.login import LoginStep, OpenedSession

router = shared_pages()
PENDING_LOGIN_COOKIE = "login"
"""The cookie with a pending login's masked number, methods and return URL. It has no secrets."""
_PENDING_LOGIN_SECONDS = 600
_RECOVERY_CODE_LENGTH = 16
ANSATTPORTEN_COOKIE = "ansattporten"
"""The cookie that marks a login through Ansattporten, so that logout continues there."""
ANSATTPORTEN_LOGOUT = "/logg-ut/ansattporten"
RESET = "passord"
"""The logout reason in the login URL after a password reset."""
LATE = "tid"
"""The logout reason for a login that timed out or was started in another browser."""
_OWN_KEY = ids.secret().encode()
_UNANSWERED: dict[str, Any] = {"next": "factor", "methods": ["sms", "totp", "recovery"], "hint": ""}
"""The login step assumed if the identity service's reply is lost.

It offers every method of entering a one-time code.
"""


@router.get("/logg-inn")
async def show_login(
    request: Request,
    caller: Public,
    came_for: Annotated[FirmPreselection, Depends()],
    til: Annotated[str, Query(max_length=500)] = "",
    utlogget: Annotated[str, Query(max_length=10)] = "",
) -> Response:
    """Show the login form, with any firm from the firm search preselected."""
    chosen = await chosen_firm(caller, came_for)
    if caller.session and chosen:
        return await offer_switch(request, caller, chosen)
    if caller.session:
        return redirect(local_path(til, HOME_PAGES[caller.portal]))
    return await login_page(request, caller, til, why=utlogget, chosen=chosen)


@router.post("/logg-inn")
async def begin_login(request: Request, caller: Public) -> Response:
    """Check the password and send a one-time code, or show the form again with the error."""
    form = await read_form(request)
    til = local_path(form.text("til"), HOME_PAGES[caller.portal])
    attempt = _attempt_of(with_idempotency_key(caller, form).key)
    try:
        step = await submit(
            request,
            caller,
            BeginLogin,
            email=form.text("email"),
            password=form.data.get("password", ""),
            portal=caller.portal,
            utility=form.text("utility") or caller.default_utility,
            firm_id=form.text("firm"),
            attempt=attempt,
            remember=bool(form.text("remember")),
            prefer_passkey=True,
            caller=caller.origin,
        )
    except FAILURES as failure:
        if _may_have_begun(failure):
            return to_second_factor(LoginStep(attempt=attempt, **_UNANSWERED), til)
        return await _refused(request, caller, til, failure)
    return to_second_factor(step, til)


@router.post("/logg-inn/passnokkel")
async def log_in_with_passkey(request: Request, caller: Public) -> Response:
    """Open a session from the WebAuthn response that a script put in the form."""
    form = await read_form(request)
    til = local_path(form.text("til"), HOME_PAGES[caller.portal])
    try:
        opened = await submit(
            request,
            caller,
            LogInWithPasskey,
            credential=form.text("credential"),
            portal=caller.portal,
            utility=form.text("utility") or caller.default_utility,
            firm_id=form.text("firm"),
            remember=bool(form.text("remember")),
            caller=caller.origin,
        )
    except FAILURES as failure:
        return await _refused(request, caller, til, failure)
    return open_portal(opened, caller, {"til": til})


async def _refused(request: Request, caller: Caller, til: str, failure: Exception) -> Response:
    """Show the login form again, with the error and the user's choices."""
    form = await read_form(request)
    return await login_page(
        request,
        caller,
        til,
        problem=problem_for(caller, failure),
        typed=form.typed(),
        chosen=await chosen_firm(caller, FirmPreselection.of(form)),
    )


def _attempt_of(key: str) -> str:
    """Derive the login attempt's secret from the form's key, so that resubmitting is idempotent."""
    return hmac.new(_OWN_KEY, key.encode(), hashlib.sha256).hexdigest()


def _may_have_begun(failure: Exception) -> bool:
    """Return whether the one-time code may have been sent despite a timeout or a double submit."""
    return isinstance(failure, CallTimedOut) or getattr(failure, "code", "") == "AlreadyDone"


async def login_page(
    request: Request,
    caller: Caller,
    til: str,
    *,
    why: str = "",
    chosen: ChosenFirm | None = None,
    **refused: Any,
) -> Response:
    """Render the login form. `why` is the logout reason; `refused` may hold a `problem`."""
    provider, offers = await asyncio.gather(
        _provider_name(caller),
        or_none(caller.call(GetLoginOptions(portal=caller.portal, utility=caller.default_utility))),
    )
    return await page(
        request,
        caller,
        "shared/login.html",
        til=til,
        ended=why == "1",
        fresh=why == RESET,
        late=why == LATE,
        chosen=chosen,
        provider=provider,
        offers=offers,
        **refused,
    )


async def _provider_name(caller: Caller) -> str:
    """Return the SSO provider's name; empty if there is none or the identity service is down."""
    if caller.portal != "operator":
        return ""
    found = await or_none(caller.call(GetStaffLogin(utility=caller.default_utility)))
    return found.provider if found else ""


@router.get("/logg-inn/kode")
async def show_code(request: Request, caller: Public) -> Response:
    """Show the second factor form."""
    if caller.session:
        return redirect(HOME_PAGES[caller.portal])
    login_attempt(request)
    return await page(request, caller, "shared/login_code.html", login=pending_login(request))


@router.post("/logg-inn/kode")
async def complete_login(request: Request, caller: Public) -> Response:
    """Verify the second factor and open the session, or resend the SMS code."""
    form = await read_form(request)
    login = pending_login(request)
    attempt = login_attempt(request)
    try:
        if form.text("go") == "resend":
            await submit(request, caller, ResendCode, attempt=attempt, caller=caller.origin)
            again, login = not login["withheld"], login | {"withheld": ""}
            response = await page(
                request, caller, "shared/login_code.html", login=login, sent_again=again
            )
            _store_pending_login(response, login)
            return response
        opened = await submit(
            request,
            caller,
            CompleteFactor,
            attempt=attempt,
            method="recovery" if _is_recovery(form.text("code")) else form.text("method", "sms"),
            code=form.text("code"),
            caller=caller.origin,
        )
    except FAILURES as failure:
        problem = problem_for(caller, failure)
        if problem.code == "LoginExpired":
            return redirect(f"/logg-inn?utlogget={LATE}&til={quote(login['til'])}")
        return await page(request, caller, "shared/login_code.html", problem=problem, login=login)
    return open_portal(opened, caller, login)


@router.post("/logg-ut")
async def log_out(request: Request, caller: SignedIn) -> Response:
    """End the current session immediately and clear its cookies."""
    await caller.call(EndSession())
    gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
    home = ANSATTPORTEN_LOGOUT if ANSATTPORTEN_COOKIE in request.cookies else "/"
    response = redirect("/logg-inn?utlogget=1" if caller.portal == "operator" else home)
    cookies.end_session(response)
    return response


def to_second_factor(step: LoginStep, til: str) -> Response:
    """Redirect to the second factor form, or to enrolment if that is needed first."""
    pages = {"factor": "kode", "enrol_mobile": "mobil", "enrol_app": "app"}
    response = redirect(f"/logg-inn/{pages[step.next]}")
    cookies.begin_attempt(response, step.attempt)
    remember_login(response, step, til)
    return response


def open_portal(opened: OpenedSession, caller: Caller, login: dict[str, str]) -> Response:
    """Set the session cookies and redirect to the page that the user originally requested."""
    wanted = local_path(login["til"])
    response = enter_portal(opened, HOME_PAGES[caller.portal] if wanted == "/" else wanted)
    response.delete_cookie(PENDING_LOGIN_COOKIE, path="/logg-inn")
    response.delete_cookie(ANSATTPORTEN_COOKIE, path="/logg-ut")
    return response


def _is_recovery(code: str) -> bool:
    """Return whether a code has the length of a recovery code, whichever method was chosen."""
    return sum(map(str.isalnum, code)) == _RECOVERY_CODE_LENGTH


def remember_login(response: Response, step: LoginStep, til: str) -> None:
    """Store the display state of a pending login in a cookie for the next page."""
    shown = {"hint": step.hint, "methods": " ".join(step.methods), "til": til}
    _store_pending_login(response, shown | {"withheld": "1" if step.code_withheld else ""})


def _store_pending_login(response: Response, shown: dict[str, str]) -> None:
    response.set_cookie(
        PENDING_LOGIN_COOKIE,
        quote(json.dumps(shown)),
        max_age=_PENDING_LOGIN_SECONDS,
        httponly=True,
        samesite="lax",
        path="/logg-inn",
    )


def pending_login(request: Request) -> dict[str, str]:
    """Return a pending login's state from its cookie. It is unverified and for display only."""
    return {
        "hint": "",
        "methods": "sms",
        "til": "",
        "withheld": "",
        **read_json_cookie(request, PENDING_LOGIN_COOKIE),
    }
