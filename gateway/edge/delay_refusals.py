"""Delayed error responses for anonymous clients that are refused repeatedly."""

from __future__ import annotations

from http import HTTPStatus

from starlette.requests import Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.platform.limits.client_address import client_network
from gateway.platform.state import gateway_of

_REFUSED = range(HTTPStatus.BAD_REQUEST, HTTPStatus.INTERNAL_SERVER_ERROR)


class DelayRefusals:
    """Middleware that delays repeated 4xx responses to anonymous clients.

    Signed-in users are not delayed, since their own rate limit applies.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Pass the request on, and delay a 4xx response if the client is over its limit."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return

        async def send_late(message: Message) -> None:
            refused = message["type"] == "http.response.start" and message["status"] in _REFUSED
            if refused and _is_anonymous(scope):
                request = Request(scope)
                scope["untimed"] = True
                await gateway_of(request).rates.late.delay(client_network(request))
            await send(message)

        await self._app(scope, receive, send_late)


def _is_anonymous(scope: Scope) -> bool:
    known = scope.get("caller")
    return known is None or known[1].session is None
