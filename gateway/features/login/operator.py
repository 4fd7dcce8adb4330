"""Staff single sign-on through the utility's OpenID Connect provider."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response
from starlette.responses import RedirectResponse

from gateway.features.login.pages.login import (
    login_page,
    open_portal,
    pending_login,
    remember_login,
    to_second_factor,
)
from gateway.platform.session import Public, cookies
from gateway.platform.session.cookies import login_attempt
from gateway.ui.forms import FAILURES, problem_for, validate
from gateway.ui.page import HOME_PAGES, SEE_OTHER, local_path, redirect
from gateway.ui.routes import operator_pages
from services.identity.contract.operations.login_provider import (
    BeginProviderLogin,
    CompleteProviderLogin,
)
from services.identity.contract.types.login import LoginStep

router = operator_pages()
PATH = "/logg-inn/tilbyder"


@router.get(PATH)
async def go_to_provider(
    request: Request, caller: Public, til: Annotated[str, Query(max_length=500)] = ""
) -> Response:
    """Redirect to the SSO provider. This is a GET, as the CSP forbids cross-site form targets."""
    if caller.session:
        return redirect(local_path(til, HOME_PAGES[caller.portal]))
    try:
        sent = await caller.call(BeginProviderLogin(utility=caller.default_utility))
    except FAILURES as failure:
        return await login_page(request, caller, til, problem=problem_for(caller, failure))
    response = RedirectResponse(sent.address, SEE_OTHER)
    cookies.begin_attempt(response, sent.attempt)
    remember_login(response, LoginStep(attempt="-", next="factor", methods=[], hint=""), til)
    return response


@router.get(PATH + "/svar")
async def complete_provider_login(request: Request, caller: Public) -> Response:
    """Handle the SSO callback: open the session, or continue to the portal's second factor."""
    login = pending_login(request)
    requested = request.query_params
    values = {
        "attempt": login_attempt(request),
        "state": requested.get("state", ""),
        "code": requested.get("code", ""),
        "issuer": requested.get("iss", ""),
        "caller": caller.origin,
    }
    try:
        back = await caller.call(validate(CompleteProviderLogin, values))
    except FAILURES as failure:
        return await login_page(request, caller, login["til"], problem=problem_for(caller, failure))
    if back.opened:
        return open_portal(back.opened, caller, login)
    assert back.step is not None  # noqa: S101 - the contract sets `opened` or `step`
    return to_second_factor(back.step, login["til"])
