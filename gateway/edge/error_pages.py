"""HTML error pages, with the portal's layout, the emergency number and advice on what to do."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from typing import cast
from urllib.parse import quote, urlsplit

from fastapi import Request, Response
from starlette.responses import RedirectResponse
from starlette.routing import Match

from gateway.features.login.pages.login import LATE
from gateway.features.login.pages.security import step_up_page
from gateway.platform.problem import Problem
from gateway.platform.refusals import MethodNotAllowed, Overloaded, TooManyRequests
from gateway.platform.rpc import CallFailed
from gateway.platform.session import Caller, cookies
from gateway.platform.session.csrf import SAFE_METHODS
from gateway.platform.session.recognise import recognise
from gateway.platform.state import gateway_of
from gateway.settings import Portal
from gateway.ui.page import SEE_OTHER, page, redirect
from gateway.ui.rendering import render
from gateway.ui.site_context import SiteContextCache
from gateway.ui.step_up import PendingForm, form_page, step_up_path
from services.chassis.i18n import Language
from services.chassis.messages import Refusal


async def render_error(request: Request, problem: Problem) -> Response:
    """Render a problem as a page, or redirect to the login if the user must sign in."""
    if problem.code in ("SignInNeeded", "SessionEnded", "SignInRequired"):
        if not gateway_of(request).portals.is_for_training(request.scope["utility"]):
            return redirect(_login_path(request))
        if _is_followed_link(request):
            return _from_training(request)
    if problem.code == "StepUpNeeded":
        return await _request_step_up(request, problem)
    if problem.code == MethodNotAllowed.__name__ and request.method in SAFE_METHODS:
        return redirect(_parent_page(request))
    if problem.code in (TooManyRequests.__name__, Overloaded.__name__):
        return _wait_page(request, problem)
    return await page(
        request,
        await _error_page_caller(request, problem),
        "shared/error.html",
        status=problem.status,
        problem=problem,
        afterwards=_page_to_return_to(request),
    )


def _is_followed_link(request: Request) -> bool:
    """Return whether this is a GET navigation. Forms and fetches cannot be redirected off-site."""
    asked_by = request.headers.get("sec-fetch-mode", "navigate")
    return request.method in SAFE_METHODS and asked_by == "navigate"


def _from_training(request: Request) -> Response:
    """Redirect from the training portal, which has no login, to the main portal's practice page."""
    home = gateway_of(request).portals.url_of(request.scope["portal"])
    return RedirectResponse(f"{home}/oving", SEE_OTHER)


async def _request_step_up(request: Request, problem: Problem) -> Response:
    """Ask for step-up authentication, then resubmit the form or return to the page."""
    afterwards = None if request.method in SAFE_METHODS else await PendingForm.of(request)
    if afterwards is None:
        return redirect(step_up_path(request))
    til = form_page(request)
    return await step_up_page(request, _caller(request, problem), til, afterwards=afterwards)


def _wait_page(request: Request, problem: Problem) -> Response:
    """Return a page from a cache, so that a refusal causes no service calls."""
    utility = gateway_of(request).part(SiteContextCache).last_known(request.scope["utility"])
    portal = request.scope["portal"]
    body = _small_page(portal, problem.language, problem.title, utility.duty_phone, utility.theme)
    is_retried = problem.code == Overloaded.__name__ and request.method in SAFE_METHODS
    headers = {"Refresh": str(problem.retry_after)} if is_retried else None
    return Response(body, problem.status, headers, media_type="text/html")


@lru_cache(maxsize=200)
def _small_page(portal: Portal, language: Language, title: str, phone: str, theme: str) -> bytes:
    """Render the page that asks the user to wait."""
    values = {"portal": portal, "title": title, "phone": phone, "theme": theme}
    return render("shared/too_many_requests.html", language, values).encode()


def _login_path(request: Request) -> str:
    """Return the login path with a link back to this page. An expired login attempt starts over."""
    if request.url.path.startswith("/logg-inn/"):
        return f"/logg-inn?utlogget={LATE}"
    was_in = "&utlogget=1" if cookies.SESSION in request.cookies else ""
    return f"/logg-inn?til={quote(_page_to_return_to(request))}{was_in}"


def _page_to_return_to(request: Request) -> str:
    query = f"?{request.url.query}" if request.url.query else ""
    return request.url.path + query if request.method in SAFE_METHODS else _referring_page(request)


def _referring_page(request: Request) -> str:
    """Return the path of the submitted form's page (`Referer`), or `/` if it is not on this
    host.
    """
    came_from = urlsplit(request.headers.get("referer", ""))
    if not came_from.path or came_from.netloc != request.headers.get("host"):
        return "/"
    return came_from.path + (f"?{came_from.query}" if came_from.query else "")


def _parent_page(request: Request) -> str:
    """Return the nearest parent page of a POST-only path, for a GET from a reopened browser tab."""
    path = request.url.path
    while path != "/":
        path = path.rpartition("/")[0] or "/"
        scope = {**request.scope, "path": path}
        if any(route.matches(scope)[0] is Match.FULL for route in request.app.router.routes):
            break
    return path


async def _error_page_caller(request: Request, problem: Problem) -> Caller:
    """Return the caller for an error page's menu.

    If the access check did not run or did not pass, authenticate the request here.
    """
    is_no_access = problem.code in ("PageNotFound", "RoleMissing", "ActingChanged")
    if is_no_access and "caller" not in request.scope:
        with suppress(Refusal, CallFailed):
            gateway = gateway_of(request)
            caller = await recognise(request, gateway, required=False, any_origin=True)
            return replace(caller, language=problem.language)
    return _caller(request, problem)


def _caller(request: Request, problem: Problem) -> Caller:
    known = request.scope.get("caller")
    if known is not None:
        return replace(cast(Caller, known[1]), language=problem.language)
    gateway = gateway_of(request)
    return Caller(
        services=gateway.services,
        portal=request.scope.get("portal", "contractor"),
        default_utility=request.scope.get("utility", gateway.settings.utility),
        language=problem.language,
        trace=problem.request_id,
        key="",
        address="",
        device="",
    )
