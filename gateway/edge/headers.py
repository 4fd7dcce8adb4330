"""Security headers for every response."""

from __future__ import annotations

from starlette.types import ASGIApp, Message, Receive, Scope, Send

CONTENT_SECURITY_POLICY = (
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self' data:",
    "media-src 'self'",
    "font-src 'self'",
    "connect-src 'self'",
    "form-action 'self'",
    "frame-ancestors 'none'",
    "base-uri 'none'",
    "manifest-src 'self'",
)
HEADERS = {
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "same-origin",
    "Permissions-Policy": "camera=(self), geolocation=(self), microphone=(), payment=(), usb=()",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
}
STRICT_TRANSPORT = "max-age=63072000; includeSubDomains"


def policy(map_tiles_from: str) -> str:
    """Return the Content Security Policy. Only map tile images may come from another origin."""
    return "; ".join(
        f"{each} {map_tiles_from}" if each.startswith("img-src") and map_tiles_from else each
        for each in CONTENT_SECURITY_POLICY
    )


class SecurityHeaders:
    """Middleware that adds security headers, except those that the route has already set."""

    def __init__(self, app: ASGIApp, *, production: bool, map_tiles_from: str = "") -> None:
        self._app = app
        headers = {**HEADERS, "Content-Security-Policy": policy(map_tiles_from)}
        if production:
            headers["Strict-Transport-Security"] = STRICT_TRANSPORT
        self._static = [(name.lower().encode(), value.encode()) for name, value in headers.items()]
        self._dynamic = [*self._static, (b"cache-control", b"no-store")]

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Add the headers.

        Responses other than static files default to `Cache-Control: no-store`.
        """
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return

        async def with_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                own = message.get("headers", ())
                names = {name for name, _ in own}
                defaults = self._static if scope["path"].startswith("/static/") else self._dynamic
                message["headers"] = [*own, *(each for each in defaults if each[0] not in names)]
            await send(message)

        await self._app(scope, receive, with_headers)
