"""Staff log in with their utility's own login, and come back."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response
from starlette.responses import RedirectResponse

from gateway.features.login.pages.login import (
    HOME,
    login_page,
    login_under_way,
    open_portal,
    remember_login,
    to_second_factor,
)
from gateway.platform.session import Public, cookies
from gateway.platform.session.cookies import login_attempt
from gateway.ui.forms import FAILURES, problem_for, validate
from gateway.ui.page import SEE_OTHER, local_path, redirect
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
    """Off to the provider; a link, since our policy lets no form lead to another site."""
    if caller.session:
        return redirect(local_path(til, HOME[caller.portal]))
    try:
        sent = await caller.call(BeginProviderLogin(utility=caller.default_utility))
    except FAILURES as failure:
        return await login_page(request, caller, til, problem=problem_for(caller, failure))
    response = RedirectResponse(sent.address, SEE_OTHER)
    cookies.begin_attempt(response, sent.attempt)
    remember_login(response, LoginStep(attempt="-", next="factor", methods=[], hint=""), til)
    return response


@router.get(PATH + "/svar")
async def come_back(request: Request, caller: Public) -> Response:
    """In, or on to our own second factor."""
    login = login_under_way(request)
    asked = request.query_params
    values = {
        "attempt": login_attempt(request),
        "state": asked.get("state", ""),
        "code": asked.get("code", ""),
        "issuer": asked.get("iss", ""),
        "caller": caller.origin,
    }
    try:
        back = await caller.call(validate(CompleteProviderLogin, values))
    except FAILURES as failure:
        return await login_page(request, caller, login["til"], problem=problem_for(caller, failure))
    if back.opened:
        return open_portal(back.opened, caller, login)
    assert back.step is not None  # noqa: S101 - one of the two, says the contract
    return to_second_factor(back.step, login["til"])
