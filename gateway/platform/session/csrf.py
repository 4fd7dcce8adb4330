"""CSRF protection for unsafe requests.

The token is derived from the session secret, so it is valid in one session only. It is sent in a
cookie that same-origin scripts and API clients can read, and returned in a header or form field.
The `Origin` header is checked too, which protects forms before login.
"""

from __future__ import annotations

import hashlib
import hmac

from starlette.requests import Request

from gateway.platform.refusals import CsrfFailed

HEADER = "x-csrf-token"
FIELD = "csrf"
SAFE_METHODS = frozenset({"GET", "HEAD", "OPTIONS"})
_FORMS = ("application/x-www-form-urlencoded", "multipart/form-data")


def csrf_token(session_secret: str) -> str:
    """Derive a session's CSRF token: an HMAC-SHA256 that does not reveal the secret."""
    return hmac.new(session_secret.encode(), b"csrf", hashlib.sha256).hexdigest()


def ensure_own_origin(request: Request, own: str) -> None:
    """Raise CsrfFailed for a cross-site browser request. Clients that send no origin pass."""
    origin = request.headers.get("origin")
    site = request.headers.get("sec-fetch-site")
    if (origin is not None and origin.lower() != own.lower()) or site == "cross-site":
        raise CsrfFailed


async def ensure_csrf(request: Request, session_secret: str) -> None:
    """Raise CsrfFailed unless the header or form field holds the session's CSRF token."""
    given = request.headers.get(HEADER) or await form_field(request, FIELD)
    if not hmac.compare_digest(given.encode(), csrf_token(session_secret).encode()):
        raise CsrfFailed


async def form_field(request: Request, name: str) -> str:
    """Return a text field of the posted form; empty if the request has no form."""
    if not request.headers.get("content-type", "").startswith(_FORMS):
        return ""
    value = (await request.form()).get(name)
    return value if isinstance(value, str) else ""
