"""The cookies of a portal. `__Host-` binds each to one host: Secure, Path=/ and no Domain."""

from __future__ import annotations

import re
from collections.abc import Iterable

from starlette.requests import Request
from starlette.responses import Response

from gateway.platform.refusals import SignInNeeded

SESSION = "__Host-session"
ATTEMPT = "__Host-attempt"
CSRF = "__Host-csrf"
LANGUAGE = "language"
DEVICE = "__Host-device"
TAKEN = "__Host-taken"
RELEASE = "release"
_TAKEN_SECONDS = 14 * 24 * 3600
"""As long as a browser keeps what somebody has typed."""
_MOST_TAKEN = 5
_FORM_KEY = re.compile(r"[0-9A-Za-z-]{1,40}")
_DEVICE_SECONDS = 400 * 24 * 3600
"""As long as browsers keep a cookie."""
_ATTEMPT_SECONDS = 15 * 60


def open_session(response: Response, secret: str, csrf: str) -> None:
    """The login is complete: the session replaces the attempt."""
    response.set_cookie(SESSION, secret, secure=True, httponly=True, samesite="lax", path="/")
    response.set_cookie(CSRF, csrf, secure=True, httponly=False, samesite="lax", path="/")
    _remove(response, ATTEMPT)


def know_device(response: Response, known_as: str) -> None:
    """The browser's own name, so that a login from another is noticed; it opens nothing."""
    if known_as:
        response.set_cookie(
            DEVICE,
            known_as,
            max_age=_DEVICE_SECONDS,
            secure=True,
            httponly=True,
            samesite="lax",
            path="/",
        )


def begin_attempt(response: Response, attempt: str) -> None:
    """The password was right; the second factor is still to come."""
    response.set_cookie(
        ATTEMPT,
        attempt,
        max_age=_ATTEMPT_SECONDS,
        secure=True,
        httponly=True,
        samesite="lax",
        path="/",
    )


def login_attempt(request: Request) -> str:
    """The login the browser is in the middle of. Refuses SignInNeeded when there is none."""
    attempt = request.cookies.get(ATTEMPT, "")
    if not 1 <= len(attempt) <= 200:
        raise SignInNeeded
    return attempt


def tell_taken(request: Request, response: Response, keys: Iterable[str]) -> None:
    """The forms with these keys were taken in: our script forgets what it kept of them.

    In a cookie, so that it is known in the next page, whichever that is.
    """
    known = request.cookies.get(TAKEN, "").split(".")
    new = [each for each in keys if _FORM_KEY.fullmatch(each) and each not in known]
    if not new:
        return
    earlier = [each for each in known if _FORM_KEY.fullmatch(each)]
    response.set_cookie(
        TAKEN,
        ".".join([*earlier, *new][-_MOST_TAKEN:]),
        max_age=_TAKEN_SECONDS,
        secure=True,
        httponly=False,
        samesite="lax",
        path="/",
    )


def know_release(response: Response, version: str) -> None:
    """The newest release somebody has read of in this browser."""
    response.set_cookie(
        RELEASE, version, max_age=_DEVICE_SECONDS, httponly=True, samesite="lax", path="/"
    )


def end_session(response: Response) -> None:
    """Nothing of a session is left in the browser."""
    for name in (SESSION, CSRF, ATTEMPT):
        _remove(response, name)


def _remove(response: Response, name: str) -> None:
    response.delete_cookie(name, secure=True, httponly=name != CSRF, samesite="lax", path="/")
