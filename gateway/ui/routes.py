"""Routes of pages. Some exist on one portal only: both have a `/` of their own."""

from __future__ import annotations

from collections.abc import Callable, Coroutine
from typing import Any, ClassVar

from fastapi import APIRouter, Request, Response
from starlette.routing import Match
from starlette.types import Scope

from gateway.platform.session import AccessRoute, cookies
from gateway.platform.session.taken_forms import TakenForms
from gateway.platform.state import gateway_of
from gateway.settings import Portal
from gateway.ui.forms import KEY, is_carried_out, read_form, refused_form

TAKEN_IN = (201, 303)
"""How pages answer a form, unless they show the next step of what it began."""


class PageRoute(AccessRoute):
    """Tells the browser which form was taken in: it keeps a copy of what is typed until then."""

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        """The usual handler, and the word to the browser; files of the form are closed after it."""
        handle = super().get_route_handler()

        async def answer(request: Request) -> Response:
            try:
                return await answer_open(request)
            finally:
                await request.close()

        async def answer_open(request: Request) -> Response:
            response = await handle(request)
            taken_in = response.status_code in TAKEN_IN or is_carried_out(request)
            if request.method == "POST" and taken_in and refused_form(request) is None:
                _tell_taken(request, response, (await read_form(request)).text(KEY))
            elif request.method == "GET" and "hx-request" not in request.headers:
                _tell_taken(request, response)  # a part of a page may be left before it hears
            return response

        return answer


def _tell_taken(request: Request, response: Response, key: str = "") -> None:
    """The form that was taken in now, and earlier ones whose answer was lost on the way."""
    session = request.scope["caller"][1].session
    taken = gateway_of(request).part(TakenForms)
    keys = taken.take(session.session_id) if session else []
    if session and key:
        taken.remember(session.session_id, key)
    cookies.tell_taken(request, response, [*keys, key])


class _PortalRoute(PageRoute):
    """Matches requests to its portal and lets the others pass on."""

    portal: ClassVar[Portal]

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        """As usual, on this portal."""
        if scope.get("portal") != self.portal:
            return Match.NONE, {}
        return super().matches(scope)


class ContractorRoute(_PortalRoute):
    """On the contractor portal."""

    portal = "contractor"


class OperatorRoute(_PortalRoute):
    """On the operator portal."""

    portal = "operator"


def contractor_pages() -> APIRouter:
    """A router of pages for firms and the public."""
    return APIRouter(route_class=ContractorRoute, include_in_schema=False)


def operator_pages() -> APIRouter:
    """A router of pages for the utility's own people."""
    return APIRouter(route_class=OperatorRoute, include_in_schema=False)


def shared_pages() -> APIRouter:
    """A router of pages both portals have."""
    return APIRouter(route_class=PageRoute, include_in_schema=False)
