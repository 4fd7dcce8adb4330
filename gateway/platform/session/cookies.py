"""The portals' cookies. The `__Host-` prefix binds one to its host: Secure, Path=/, no Domain."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from urllib.parse import unquote

from starlette.requests import Request
from starlette.responses import Response

from gateway.platform.refusals import SignInNeeded
from gateway.platform.session.csrf import csrf_token
from services.chassis import clock
from services.identity.contract.types.login import OpenedSession

SESSION = "__Host-session"
ATTEMPT = "__Host-attempt"
CSRF = "__Host-csrf"
LANGUAGE = "language"
DEVICE = "__Host-device"
TAKEN = "__Host-taken"
RELEASE = "release"
_ACCEPTED_FORMS_SECONDS = 14 * 24 * 3600
"""Lifetime of the submitted-forms cookie; matches how long browsers store unsent input."""
_MAX_ACCEPTED_FORMS = 5
FORM_KEY = re.compile(r"[0-9A-Za-z-]{1,40}")
_DEVICE_SECONDS = 400 * 24 * 3600
"""The longest cookie lifetime that browsers allow."""
_ATTEMPT_SECONDS = 15 * 60


def open_session(response: Response, opened: OpenedSession) -> None:
    """Set the session and CSRF cookies, and delete the login attempt cookie.

    On a remembered device both survive a browser restart. Scripts need the CSRF cookie to send
    queued work from a cached page.
    """
    seconds = int((opened.ends_at - clock.now()).total_seconds()) if opened.remembered else None
    for name, value in ((SESSION, opened.secret), (CSRF, csrf_token(opened.secret))):
        response.set_cookie(
            name, value, max_age=seconds, secure=True, httponly=name == SESSION, samesite="lax"
        )
    _remove(response, ATTEMPT)


def set_language(response: Response, language: str) -> None:
    """Set the language of the pages that this browser shows without a session."""
    response.set_cookie(LANGUAGE, language, max_age=365 * 24 * 3600, httponly=True, samesite="lax")


def set_device(response: Response, known_as: str) -> None:
    """Set the device cookie, which is used to detect logins from new browsers and grants no
    access.
    """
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
    """Set the login attempt cookie, used between the password and the second factor."""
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
    """Return the login attempt from its cookie. Raises SignInNeeded if there is none."""
    attempt = request.cookies.get(ATTEMPT, "")
    if not 1 <= len(attempt) <= 200:
        raise SignInNeeded
    return attempt


def set_accepted_forms(request: Request, response: Response, keys: Iterable[str]) -> None:
    """Record submitted forms' keys in a cookie, so that the page script deletes their saved input.

    A cookie is used because any page may be the next one loaded.
    """
    known = request.cookies.get(TAKEN, "").split(".")
    new = [each for each in keys if FORM_KEY.fullmatch(each) and each not in known]
    if not new:
        return
    earlier = [each for each in known if FORM_KEY.fullmatch(each)]
    response.set_cookie(
        TAKEN,
        ".".join([*earlier, *new][-_MAX_ACCEPTED_FORMS:]),
        max_age=_ACCEPTED_FORMS_SECONDS,
        secure=True,
        httponly=False,
        samesite="lax",
        path="/",
    )


def set_read_release(response: Response, version: str) -> None:
    """Record in a cookie the latest release whose notes were read in this browser."""
    response.set_cookie(
        RELEASE, version, max_age=_DEVICE_SECONDS, httponly=True, samesite="lax", path="/"
    )


def end_session(response: Response) -> None:
    """Delete the session, CSRF and login attempt cookies."""
    for name in (SESSION, CSRF, ATTEMPT):
        _remove(response, name)


def _remove(response: Response, name: str) -> None:
    response.delete_cookie(name, secure=True, httponly=name != CSRF, samesite="lax", path="/")


def read_json_cookie(request: Request, name: str) -> dict[str, str]:
    """Return the strings stored in a JSON cookie, or an empty dict if it is missing or invalid."""
    try:
        kept = json.loads(_unquoted(request.cookies.get(name, "")) or "{}")
    except ValueError:
        return {}
    if not isinstance(kept, dict):
        return {}
    return {str(key): value for key, value in kept.items() if isinstance(value, str)}


def _unquoted(value: str) -> str:
    return unquote(value[:4000])
