"""Route classes and routers for HTML pages, which can be restricted to one portal."""

from __future__ import annotations

from collections.abc import Callable, Coroutine
from typing import Any, ClassVar

from fastapi import APIRouter, Request, Response
from starlette.routing import Match
from starlette.types import Scope

from gateway.platform.session import AccessRoute, cookies
from gateway.platform.session.accepted_forms import AcceptedForms
from gateway.platform.state import gateway_of
from gateway.settings import Portal
from gateway.ui.forms import KEY, is_carried_out, read_form, refused_form

ACCEPTED_STATUSES = (201, 303)
"""HTTP statuses that mean a form was accepted."""


class PageRoute(AccessRoute):
    """A page route that reports accepted forms to the browser, which then deletes its saved
    input.
    """

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        """Wrap the handler to set the accepted-forms cookie and to close uploaded files
        afterwards.
        """
        handle = super().get_route_handler()

        async def answer(request: Request) -> Response:
            try:
                return await answer_open(request)
            finally:
                await request.close()

        async def answer_open(request: Request) -> Response:
            response = await handle(request)
            taken_in = response.status_code in ACCEPTED_STATUSES or is_carried_out(request)
            if request.method == "POST" and taken_in and refused_form(request) is None:
                _report_accepted(request, response, (await read_form(request)).text(KEY))
            elif request.method == "GET" and "hx-request" not in request.headers:
                _report_accepted(request, response)  # not on fragments, which may be aborted
            return response

        return answer


def _report_accepted(request: Request, response: Response, key: str = "") -> None:
    """Set the accepted-forms cookie for this form and the last, whose response may be lost."""
    session = request.scope["caller"][1].session
    accepted = gateway_of(request).part(AcceptedForms)
    key = key if cookies.FORM_KEY.fullmatch(key) else ""
    previous = accepted.exchange(session.session_id, key) if session else ""
    cookies.set_accepted_forms(request, response, [previous, key])


class _PortalRoute(PageRoute):
    """A page route that matches requests on one portal only."""

    portal: ClassVar[Portal]

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        """Match as usual on this route's portal, and never on the other."""
        if scope.get("portal") != self.portal:
            return Match.NONE, {}
        return super().matches(scope)


class ContractorRoute(_PortalRoute):
    """A page route on the contractor portal only."""

    portal = "contractor"


class OperatorRoute(_PortalRoute):
    """A page route on the operator portal only."""

    portal = "operator"


def contractor_pages() -> APIRouter:
    """Create a router for contractor portal pages, used by firms and the public."""
    return APIRouter(route_class=ContractorRoute, include_in_schema=False)


def operator_pages() -> APIRouter:
    """Create a router for operator portal pages, used by the utility's staff."""
    return APIRouter(route_class=OperatorRoute, include_in_schema=False)


def portal_pages(portal: Portal) -> APIRouter:
    """Create one portal's router, for pages that both have under different paths."""
    return operator_pages() if portal == "operator" else contractor_pages()


def shared_pages() -> APIRouter:
    """Create a router for pages that exist on both portals."""
    return APIRouter(route_class=PageRoute, include_in_schema=False)
