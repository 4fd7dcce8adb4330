"""Login through Ansattporten for firms' users, and linking an account to it.

Each redirect to Ansattporten starts from a link or a page, since the CSP forbids a form's
redirects to leave the site.
"""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.login.pages.login import (
    ANSATTPORTEN_COOKIE,
    ANSATTPORTEN_LOGOUT,
    login_page,
    open_portal,
    pending_login,
    remember_login,
)
from gateway.platform.problem import Problem
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, Contractor, Public, cookies
from gateway.platform.session.cookies import login_attempt
from gateway.ui.forms import FAILURES, problem_for, submit, validate
from gateway.ui.page import HOME_PAGES, local_path, page, redirect
from gateway.ui.routes import contractor_pages
from gateway.ui.step_up import SECURITY, require_recent_step_up
from services.identity.contract.operations.ansattporten import (
    BeginAnsattportenLink,
    BeginAnsattportenLogin,
    CompleteAnsattportenLink,
    CompleteAnsattportenLogin,
    GetAnsattportenLogout,
    UnlinkAnsattporten,
)
from services.identity.contract.operations.factors import GetFactors
from services.identity.contract.types.login import LoginStep
from services.identity.contract.types.login_provider import ProviderCallback

router = contractor_pages()
LOGIN = "/logg-inn/ansattporten"
LINK = f"{SECURITY}/ansattporten"


@router.get(LOGIN)
async def begin_login(
    request: Request, caller: Public, til: Annotated[str, Query(max_length=500)] = ""
) -> Response:
    """Redirect an anonymous client to Ansattporten."""
    if caller.session:
        return redirect(local_path(til, HOME_PAGES[caller.portal]))
    try:
        sent = await caller.call(
            BeginAnsattportenLogin(utility=caller.default_utility, language=caller.language)
        )
    except FAILURES as failure:
        return await login_page(request, caller, til, problem=problem_for(caller, failure))
    response = redirect(sent.address)
    cookies.begin_attempt(response, sent.attempt)
    remember_login(response, LoginStep(attempt="-", next="factor", methods=[], hint=""), til)
    return response


@router.get(f"{LOGIN}/svar")
async def complete(request: Request, caller: Public) -> Response:
    """Handle the callback: link the account if the user is logged in, or else log them in."""
    if caller.session:
        return await _complete_link(request, caller)
    login = pending_login(request)
    attempt = login_attempt(request)
    try:
        opened = await caller.call(
            CompleteAnsattportenLogin(callback=_callback(request, attempt), caller=caller.origin)
        )
    except FAILURES as failure:
        problem = problem_for(caller, failure)
        til = LINK if problem.code == "AnsattportenNotLinked" else login["til"]
        return await login_page(request, caller, til, problem=problem)
    response = open_portal(opened, caller, login)
    response.set_cookie(ANSATTPORTEN_COOKIE, "1", httponly=True, samesite="lax", path="/logg-ut")
    return response


@router.get(ANSATTPORTEN_LOGOUT)
async def log_out(request: Request, caller: Public) -> Response:
    """Continue a logout at Ansattporten, which returns the browser to the front page."""
    logout = await or_none(caller.call(GetAnsattportenLogout(utility=caller.default_utility)))
    response: Response = redirect("/")
    if logout is not None and not caller.session:
        response = await page(
            request, caller, "contractor/ansattporten_logout.html", to=logout.address
        )
        response.headers["Refresh"] = f"0; url={logout.address}"
    response.delete_cookie(ANSATTPORTEN_COOKIE, path="/logg-ut")
    return response


@router.get(LINK)
async def show_link(request: Request, caller: Contractor) -> Response:
    """Show whether the account is linked to Ansattporten, and offer to link or unlink it."""
    await require_recent_step_up(caller)
    return await _link_page(request, caller)


@router.get(f"{LINK}/koble")
async def begin_link(request: Request, caller: Contractor) -> Response:
    """Redirect to Ansattporten, to identify the account's owner."""
    try:
        sent = await caller.call(BeginAnsattportenLink(utility=caller.default_utility))
    except FAILURES as failure:
        problem = problem_for(caller, failure)
        if problem.code == "StepUpNeeded":
            return redirect(LINK)
        return await _link_page(request, caller, problem)
    response = redirect(sent.address)
    cookies.begin_attempt(response, sent.attempt)
    return response


@router.post(f"{LINK}/fjern")
async def unlink(request: Request, caller: Contractor) -> Response:
    """Remove the account's links to Ansattporten."""
    await submit(request, caller, UnlinkAnsattporten)
    return redirect(f"{SECURITY}?gjort=ansattporten_fjernet")


async def _complete_link(request: Request, caller: Caller) -> Response:
    attempt = login_attempt(request)
    try:
        await caller.call(CompleteAnsattportenLink(callback=_callback(request, attempt)))
    except FAILURES as failure:
        return await _link_page(request, caller, problem_for(caller, failure))
    return redirect(f"{SECURITY}?gjort=ansattporten")


def _callback(request: Request, attempt: str) -> ProviderCallback:
    query = request.query_params
    given = {name: query.get(name, "") for name in ("state", "code")}
    return validate(ProviderCallback, {"attempt": attempt, "issuer": query.get("iss", ""), **given})


async def _link_page(request: Request, caller: Caller, problem: Problem | None = None) -> Response:
    link = (await caller.call(GetFactors(utility=caller.default_utility))).ansattporten
    if link is None:
        raise PageNotFound
    return await page(request, caller, "contractor/ansattporten.html", link=link, problem=problem)
