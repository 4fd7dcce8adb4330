"""HTML responses: a template rendered with the context that every page needs."""

from __future__ import annotations

import asyncio
from typing import Any
from urllib.parse import urlsplit

from fastapi import Request
from fastapi.responses import HTMLResponse, RedirectResponse

from gateway.platform.manifests import permissions_of
from gateway.platform.session import Caller, cookies
from gateway.platform.state import gateway_of
from gateway.ui.compression import compress
from gateway.ui.forms import refused_form, with_posted_version
from gateway.ui.layer_source import layer_source
from gateway.ui.manual.shipped import section_for_route
from gateway.ui.on_call import on_call_now
from gateway.ui.rendering import render
from gateway.ui.site_context import SiteContextCache
from gateway.ui.summaries import with_field_labels, with_questions
from services.chassis.ids import new_id
from services.identity.contract.types.login import OpenedSession

SEE_OTHER = 303
HOME_PAGES = {"contractor": "/saker", "operator": "/start"}
"""The default redirect target after login, for each portal."""
SECRET_PARAMETERS = ("secret", "token", "registration_id")
"""Names of path parameters that grant access, and so must be masked in problem reports."""
LONGEST_ADDRESS = 200


async def page(
    request: Request,
    caller: Caller,
    template: str,
    *,
    status: int | None = None,
    for_utility: str = "",
    **values: Any,
) -> HTMLResponse:
    """Render a full page with header, banners and footer.

    If a form was rejected, its problem is shown and determines the HTTP status. `for_utility`
    replaces the caller's utility in the header, the banners and the duty number.
    A page that has `on_call` among its values saves the call that fetches it for the header.
    """
    off = modules_off(request, caller)
    site, on_call = await asyncio.gather(
        gateway_of(request).part(SiteContextCache).get(for_utility or caller.utility),
        asyncio.sleep(0) if "on_call" in values else on_call_now(caller, off),
    )
    whole = {**_common_values(request, caller), "site": site, "on_call": on_call, **values}
    if status is None:
        status = whole["problem"].status if whole["problem"] else 200
    body, refused = render(template, caller.language, whole), refused_form(request)
    if refused and (unsent := refused.missing_from(body)):
        body = render(template, caller.language, {**whole, "unsent_texts": unsent})
    if refused:
        questions = render("shared/parts/questions.html", caller.language, whole)
        body = with_questions(body, request.url.path, questions)
    return _html(request, body, caller, status)


def fragment(request: Request, caller: Caller, template: str, **values: Any) -> HTMLResponse:
    """Render an HTML fragment, for a partial page update."""
    body = render(template, caller.language, {**_common_values(request, caller), **values})
    return _html(request, body, caller, 200)


def modules_off(request: Request, caller: Caller) -> frozenset[str]:
    """Return the modules that are off at the caller's utility."""
    return gateway_of(request).portals.modules_off(caller.utility)


def has_sms(request: Request) -> bool:
    """Return whether the site has an SMS provider."""
    return gateway_of(request).settings.telephony != "none"


def features_off(request: Request, caller: Caller) -> frozenset[str]:
    """Return the modules that are off, and `sms` if the site has no provider for it."""
    return modules_off(request, caller) | (set() if has_sms(request) else {"sms"})


def redirect(path: str) -> RedirectResponse:
    """Return a 303 redirect after a form post, so that a reload does not resubmit the form."""
    return RedirectResponse(path, SEE_OTHER)


def enter_portal(opened: OpenedSession, path: str) -> RedirectResponse:
    """Redirect after a login, with the cookies for the session, the device and the language."""
    response = redirect(path)
    cookies.open_session(response, opened)
    cookies.set_device(response, opened.known_as)
    cookies.set_language(response, opened.person.language)
    return response


def local_path(wanted: str, otherwise: str = "/") -> str:
    """Return `wanted` if it is a path on this site, else `otherwise`. Prevents open redirects."""
    parts = urlsplit(wanted)
    ours = not parts.scheme and not parts.netloc and wanted.startswith("/")
    return wanted if ours and not wanted.startswith("//") and "\\" not in wanted else otherwise


def _common_values(request: Request, caller: Caller) -> dict[str, Any]:
    gateway = gateway_of(request)
    here = local_path(request.url.path)
    refused = refused_form(request)
    return {
        "caller": caller,
        "actor": caller.actor,
        "may": permissions_of(frozenset(caller.actor.roles)),
        "signed_in": caller.session is not None,
        "idle_seconds": 0 if caller.session and caller.session.remembered else caller.idle_seconds,
        "portal": caller.portal,
        "modules_off": modules_off(request, caller),
        "has_sms": has_sms(request),
        "sms_sender": gateway.settings.twilio_from,
        "csrf": caller.csrf,
        "whose": caller.whose,
        "new_key": new_id,
        "posted": request.method == "POST",
        "path": here,
        "here": f"{here}?{request.url.query}" if request.url.query else here,
        "help_at": section_for_route(
            caller.portal, getattr(request.scope.get("route"), "path", "")
        ),
        "told_address": _masked_path(request),
        "build": gateway.settings.build_id,
        "map_tiles": gateway.settings.map_tiles,
        "layer_source": layer_source,
        "contractor_url": gateway.portals.url_of("contractor", caller.utility),
        "problem": refused.problem if refused else None,
        "typed": refused.typed if refused else None,
        "tried": refused.name if refused else "",
    }


def _masked_path(request: Request) -> str:
    """Return the request path with secrets masked, for use in problem reports."""
    path = local_path(request.url.path)
    for name in SECRET_PARAMETERS:
        if key := request.path_params.get(name):
            path = path.replace(key, "…")
    return path[:LONGEST_ADDRESS]


def _html(request: Request, body: str, caller: Caller, status: int) -> HTMLResponse:
    headers = {"Content-Language": caller.language, "Vary": "Cookie, Accept-Language"}
    response = HTMLResponse(
        with_posted_version(with_field_labels(body), refused_form(request)), status, headers
    )
    compress(request, response)
    return response
