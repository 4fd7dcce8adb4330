"""Selection of portal and utility by the `Host` header. Unknown hosts are rejected."""

from __future__ import annotations

from ipaddress import ip_address
from urllib.parse import urlsplit

from starlette.requests import Request
from starlette.responses import RedirectResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from gateway.edge.error_responses import refuse
from gateway.platform.refusals import UnknownHost
from gateway.platform.state import gateway_of
from gateway.settings import GatewaySettings
from gateway.ui.site_context import SiteContextCache

ANY_HOST = ("/healthz", "/readyz", "/hooks/")


class Hosts:
    """Middleware that sets `portal` and `utility` in the ASGI scope.

    Probes and webhooks accept any host name. Page requests to a loopback address are redirected to
    the public URL.
    """

    def __init__(self, app: ASGIApp, settings: GatewaySettings) -> None:
        self._app = app
        self._settings = settings

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Resolve the request's host, or respond with UnknownHost (421)."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        name = next((value for key, value in scope["headers"] if key == b"host"), b"")
        host, path = name.decode("latin-1"), scope["path"]
        gateway = gateway_of(Request(scope))
        place = gateway.portals.place_of(host)
        if place is None and not path.startswith(ANY_HOST):
            place = await gateway.part(SiteContextCache).resolve_host(host)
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
        """Return whether the host is a loopback address with the portal's port.

        Always False in production, where requests arrive through a proxy and by host name only.
        """
        if self._settings.environment == "production":
            return False
        try:
            requested = urlsplit(f"//{host}")
            loopback = ip_address(requested.hostname or "").is_loopback
            return loopback and requested.port == urlsplit(self._settings.public_url).port
        except ValueError:
            return False
