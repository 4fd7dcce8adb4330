"""Authentication: build the `Caller` of an HTTP request."""

from __future__ import annotations

import hashlib
import re

from starlette.requests import Request

from gateway.platform.limits.client_address import client_network
from gateway.platform.refusals import MalformedRequest, SignInNeeded
from gateway.platform.rpc import CallFailed, RemoteRefusal
from gateway.platform.session import cookies
from gateway.platform.session.caller import Caller
from gateway.platform.session.check import SessionCheck
from gateway.platform.session.csrf import SAFE_METHODS, ensure_csrf, ensure_own_origin
from gateway.platform.session.devices import device_name
from gateway.platform.state import Gateway
from services.chassis.i18n import as_language, negotiate
from services.chassis.i18n.language import Language, is_language
from services.chassis.ids import new_id
from services.chassis.messages import is_practice
from services.identity.contract.types.api_keys import API_KEY_BEGINS
from services.identity.contract.types.login import CheckedSession

_KEY = re.compile(r"[\x21-\x7e]{1,100}")
_LONGEST_SECRET = 200


async def recognise(
    request: Request, gateway: Gateway, *, look: bool = True, required: bool, any_origin: bool
) -> Caller:
    """Authenticate the request and return its caller. With `look=False`, skip the session check.

    The training portal always requires a session. Training sessions are not valid on real portals,
    nor the reverse, so that practice cannot be mistaken for real work. Raises CsrfFailed,
    MalformedRequest, SignInNeeded (if a session is `required`) or CallFailed.
    """
    portal, utility = request.scope["portal"], request.scope["utility"]
    required = required or gateway.portals.is_for_training(utility)
    unsafe = request.method not in SAFE_METHODS
    secret, by_cookie = _secret(request)
    if unsafe and not any_origin and (by_cookie or not secret):
        ensure_own_origin(request, gateway.portals.url_of(portal, utility))
    session = await _session(request, gateway, secret, required=required) if look else None
    if session and by_cookie and unsafe:
        await ensure_csrf(request, secret)
    return Caller(
        services=gateway.services,
        portal=portal,
        default_utility=utility,
        language=_language(request, session),
        trace=request.scope["trace"],
        key=_key(request, lenient=any_origin),
        address=client_network(request),
        device=device_name(request.headers.get("user-agent", "")[:400]),
        known_as=request.cookies.get(cookies.DEVICE, "")[:_LONGEST_SECRET],
        secret=secret if session else "",
        by_cookie=by_cookie,
        session=session,
    )


def is_background(request: Request) -> bool:
    """Return whether a page made the request by itself: an event stream, or with `X-Unattended`.

    Such requests do not reset the session's idle timeout, and are refused first under load.
    """
    return "x-unattended" in request.headers or request.headers.get("accept") == "text/event-stream"


def language_of(request: Request) -> Language:
    """Return the language from the language cookie, otherwise from `Accept-Language`."""
    chosen = request.cookies.get(cookies.LANGUAGE, "")
    if is_language(chosen):
        return as_language(chosen)
    return negotiate(request.headers.get("accept-language"))


def _language(request: Request, session: CheckedSession | None) -> Language:
    """Return the user's own language, or the request's for anonymous clients and API keys."""
    if session is None or session.scopes is not None:
        return language_of(request)
    return session.actor.language


def _secret(request: Request) -> tuple[str, bool]:
    """Return the session secret and whether it came from a cookie. A bearer token takes precedence.

    An API key in the cookie is ignored, because only an attack would put one there.
    """
    scheme, _, token = request.headers.get("authorization", "").partition(" ")
    if scheme.lower() == "bearer":
        return token.strip()[:_LONGEST_SECRET], False
    kept = request.cookies.get(cookies.SESSION, "")[:_LONGEST_SECRET]
    return ("" if kept.startswith(API_KEY_BEGINS) else kept), True


async def _session(
    request: Request, gateway: Gateway, secret: str, *, required: bool
) -> CheckedSession | None:
    """Return the valid session, or None if there is none and the route does not require one."""
    if not secret:
        if required:
            raise SignInNeeded
        return None
    portal = request.scope["portal"]
    address = client_network(request)
    wrong = gateway.rates.wrong_secrets
    if not gateway.part(SessionCheck).knows(secret, portal):
        wrong.ensure_room(address)
    try:
        checked = await gateway.part(SessionCheck).check(
            secret,
            portal,
            request.scope["trace"],
            passive=is_background(request) and not secret.startswith(API_KEY_BEGINS),
            address=address,
        )
    except RemoteRefusal as refusal:
        wrong.count(address)
        if not required:
            return None
        if refusal.kind in ("unauthenticated", "invalid", "not_found"):
            raise SignInNeeded from None
        raise
    except CallFailed:
        if required:
            raise
        return None
    practises = gateway.portals.is_for_training(request.scope["utility"])
    is_elsewhere = is_practice(checked.actor.utility) != practises
    if checked.portal != portal or checked.actor.audience != portal or is_elsewhere:
        if required:
            raise SignInNeeded
        return None
    return checked


def _key(request: Request, *, lenient: bool) -> str:
    """Return the idempotency key. `lenient` accepts any text, as an emergency report must."""
    given = request.headers.get("idempotency-key")
    if given is None:
        return new_id()
    if _KEY.fullmatch(given):
        return given
    if not lenient:
        raise MalformedRequest(header="Idempotency-Key")
    return hashlib.sha256(given.encode()).hexdigest() if given else new_id()
