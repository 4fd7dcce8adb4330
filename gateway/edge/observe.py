"""Request IDs, access logging and HTTP metrics. Unhandled exceptions become a 500 response."""

from __future__ import annotations

from starlette.datastructures import MutableHeaders
from starlette.requests import ClientDisconnect
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.edge.error_responses import refuse
from gateway.platform.metrics import HTTP_REQUESTS, HTTP_SECONDS
from gateway.platform.refusals import InternalFault
from services.chassis import clock, tracing
from services.chassis.ids import new_id
from services.chassis.logging import logger, traced

log = logger("gateway.access")
_METHODS = frozenset({"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"})
_QUIET = ("/healthz", "/readyz", "/static/")


class Observe:
    """The outermost middleware: traces, logs and measures every request."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Handle a request and log its route.

        Queries and bodies may be personal, so are not logged.
        """
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        scope["trace"] = trace = new_id()
        started = clock.monotonic()
        status = 0

        async def send_noted(message: Message) -> None:
            nonlocal status
            if message["type"] == "http.response.start":
                status = message["status"]
                MutableHeaders(scope=message)["X-Request-Id"] = trace
            await send(message)

        with traced(trace), _span(scope, trace) as span:
            try:
                await self._app(scope, receive, send_noted)
            except ClientDisconnect:
                log.info("client_disconnected", route=_route(scope))
            except Exception:
                log.exception("request_failed", method=scope["method"], route=_route(scope))
                if not status:
                    await refuse(InternalFault(), scope, receive, send_noted)
            finally:
                span.responded(getattr(scope.get("route"), "path", ""), status)
                self._note(scope, status, clock.monotonic() - started)

    def _note(self, scope: Scope, status: int, seconds: float) -> None:
        route = _route(scope)
        method = scope["method"] if scope["method"] in _METHODS else "OTHER"
        HTTP_REQUESTS.labels(method, route, str(status)).inc()
        if not scope.get("untimed"):
            HTTP_SECONDS.labels(route).observe(seconds)
        if not route.startswith(_QUIET):
            log.info(
                "request",
                method=scope["method"],
                route=route,
                portal=scope.get("portal", ""),
                status=status or "gone",
                ms=round(seconds * 1000, 1),
            )


def _span(scope: Scope, request_id: str) -> tracing.Span:
    """Start the request's trace. Probes and static files get none."""
    if not tracing.is_on() or scope["path"].startswith(_QUIET):
        return tracing.NO_SPAN
    method = scope["method"] if scope["method"] in _METHODS else None
    return tracing.http_request(method, scope["scheme"], scope["headers"], request_id)


def _route(scope: Scope) -> str:
    """Return the route's path pattern, or `unknown` for all unmatched paths."""
    return str(getattr(scope.get("route"), "path", "")) or "unknown"
