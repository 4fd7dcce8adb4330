"""The host name decides the portal and the utility; a stranger's is refused."""

from __future__ import annotations

from ipaddress import ip_address
from urllib.parse import urlsplit

from starlette.requests import Request
from starlette.responses import RedirectResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from gateway.edge.answers import refuse
from gateway.platform.refusals import UnknownHost
from gateway.platform.state import gateway_of
from gateway.settings import GatewaySettings
from gateway.ui.site_context import SiteContextCache

ANY_HOST = ("/healthz", "/readyz", "/hooks/")


class Hosts:
    """Sets `portal` and `utility` in the scope.

    Probes and providers reach their paths under any name. Pages asked for at an address of this
    machine are at the portal's own.
    """

    def __init__(self, app: ASGIApp, settings: GatewaySettings) -> None:
        self._app = app
        self._settings = settings

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Refuses UnknownHost (421)."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        name = next((value for key, value in scope["headers"] if key == b"host"), b"")
        host, path = name.decode("latin-1"), scope["path"]
        gateway = gateway_of(Request(scope))
        place = gateway.portals.place_of(host)
        if place is None and not path.startswith(ANY_HOST):
            place = await gateway.part(SiteContextCache).find_place(host)
        scope["portal"], scope["utility"] = place or ("contractor", self._settings.utility)
        if place is not None or path.startswith(ANY_HOST):
            await self._app(scope, receive, send)
        elif self._is_this_machine(host) and not path.startswith("/api/"):
            ours = urlsplit(self._settings.public_url)
            there = Request(scope).url.replace(scheme=ours.scheme, netloc=ours.netloc)
            await RedirectResponse(there)(scope, receive, send)
        else:
            await refuse(UnknownHost(), scope, receive, send)

    def _is_this_machine(self, host: str) -> bool:
        """Whether somebody trying the portal typed a loopback address with the portal's port.

        Never in production, where a proxy stands in front and only names lead to a portal.
        """
        if self._settings.environment == "production":
            return False
        try:
            asked = urlsplit(f"//{host}")
            loopback = ip_address(asked.hostname or "").is_loopback
            return loopback and asked.port == urlsplit(self._settings.public_url).port
        except ValueError:
            return False
