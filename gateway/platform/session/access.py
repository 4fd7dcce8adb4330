"""Route access rules. `access_to(Request)` reads the rule from a service's contract.

A route that combines several requests uses `public`, `signed_in`, `contractor` or `operator`.
Every route must declare exactly one, which a test enforces. The check runs before the body is read,
so large or malformed bodies from unauthorised clients are never parsed.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Coroutine
from dataclasses import dataclass, replace
from itertools import chain, islice
from typing import Annotated, Any, Literal, cast, get_args

from fastapi import Depends, Request, Response
from fastapi.dependencies.models import Dependant
from fastapi.routing import APIRoute

from gateway.platform.limits.body_allowance import limit_anonymous
from gateway.platform.modules import is_served
from gateway.platform.refusals import (
    ActingChanged,
    BodyNotJson,
    ModuleOff,
    PageNotFound,
    SignInNeeded,
    TooManyFields,
)
from gateway.platform.session.admit import admit
from gateway.platform.session.caller import Caller
from gateway.platform.session.csrf import HEADER, SAFE_METHODS, form_field
from gateway.platform.session.recognise import recognise
from gateway.platform.state import gateway_of
from gateway.settings import Portal
from services.chassis.ids import new_id
from services.chassis.messages import Request as ServiceRequest
from services.chassis.messages import RoleMissing
from services.chassis.messages.access import Grant
from services.chassis.messages.refusal import ScopeMissing
from services.identity.contract.operations.trail import RecordExport

_UNLIMITED_PATHS = ("/static/",)
"""Path prefixes exempt from rate limits: static files, of which every page loads several."""
_ESCAPED_NUL = re.compile(r"(?<!\\)(?:\\\\)*\\u0000")
_FIELD = re.compile(r'"\s*:')
MAX_FIELDS = 5000
"""Maximum fields in a JSON body; enough for a form of 300 rows.

Each unknown field costs an error.
"""
MAX_ANONYMOUS_FIELDS = 200
Audience = Literal["public", "signed_in", "contractor", "operator"]


@dataclass(frozen=True)
class Access:
    """A route's access rule, used as a FastAPI dependency that returns the `Caller`."""

    audience: Audience
    roles: frozenset[str] = frozenset()
    portal: Portal | None = None
    """The portal that serves the route, or None for both. The other portal returns 404."""
    look: bool = True
    """Whether to look up the session. If False, the route works without the identity service."""
    any_origin: bool = False
    """Whether cross-origin requests are accepted."""
    firm_scope: str = ""
    utility_scope: str = ""
    """The scope that a firm's or the utility's API key needs. If empty, such keys are refused."""

    async def __call__(self, request: Request) -> Caller:
        """Return the authorised caller.

        Raises PageNotFound, SignInNeeded, CsrfFailed, ActingChanged, RoleMissing, ModuleOff,
        Overloaded.
        """
        known = cast("tuple[Access, Caller] | None", request.scope.get("caller"))
        if known is not None and known[0] == self:
            return known[1]
        if self.portal not in (None, request.scope["portal"]):
            raise PageNotFound
        if self.look and known is None:
            await admit(request)
        caller = await self._recognise(request)
        if self.roles or self.audience in get_args(Portal):
            await _ensure_form_is_callers(request, caller)
        if self.roles and not caller.actor.has(*self.roles):
            raise RoleMissing(needs=sorted(self.roles))
        request.scope["caller"] = (self, caller)
        modules_off = gateway_of(request).portals.modules_off(caller.utility)
        if modules_off and not is_served(request.scope["path"], modules_off):
            raise ModuleOff
        return caller

    async def _recognise(self, request: Request) -> Caller:
        """Authenticate the caller and count the request against the matching rate limit."""
        rates = gateway_of(request).rates
        caller = await recognise(
            request,
            gateway_of(request),
            look=self.look,
            required=self.audience != "public",
            any_origin=self.any_origin,
        )
        if caller.session is None:
            limit_anonymous(request.scope)
            if self.look and not request.scope["path"].startswith(_UNLIMITED_PATHS):
                writes = request.method not in SAFE_METHODS
                rates.count_anonymous(caller.address, writes=writes)
        elif caller.session.scopes is None:
            rates.count_person(caller.actor)
        else:
            rates.keys.count(caller.session.session_id)
            if self.audience != "public":
                self._ensure_scope(request, caller.session.scopes)
        return caller

    def _ensure_scope(self, request: Request, held: frozenset[str]) -> None:
        if not request.scope["path"].startswith("/api/"):
            raise ScopeMissing(needs="")
        needed = self.utility_scope if request.scope["portal"] == "operator" else self.firm_scope
        if needed not in held:
            raise ScopeMissing(needs=needed)


async def _ensure_form_is_callers(request: Request, caller: Caller) -> None:
    """Refuse a form whose page was loaded before another login, or for another firm or utility."""
    is_form = caller.by_cookie and HEADER not in request.headers  # so its body has been read
    whose = await form_field(request, "whose") if is_form else ""
    if whose not in ("", caller.whose):
        raise ActingChanged if whose.startswith(f"{caller.actor.user_id}.") else SignInNeeded


def access_to(request: type[ServiceRequest[Any]], *portals: Portal) -> Any:
    """Require what the request class declares. `portals` limits the route to their users."""
    policy = request.access
    if policy.is_public and not portals:
        return public()
    grants = {x: policy.grants[x] for x in portals or get_args(Portal) if x in policy.grants}
    roles = [grant.roles for grant in grants.values()]
    if not grants:
        raise TypeError(f"{request.__name__} is not for the users of this portal")
    portal = next(iter(grants)) if len(grants) == 1 else None
    return Depends(
        Access(
            portal or "signed_in",
            frozenset(chain(*roles) if all(roles) else ()),
            portal=portal,
            firm_scope=grants.get("contractor", Grant()).scope,
            utility_scope=grants.get("operator", Grant()).scope,
        )
    )


def public(*, portal: Portal | None = None) -> Any:
    """Allow anonymous clients. A session is still used if there is one."""
    return Depends(Access("public", portal=portal))


def signed_in() -> Any:
    """Require a session on the portal that was requested."""
    return Depends(Access("signed_in"))


def contractor(*roles: str) -> Any:
    """Require a firm's user on the contractor portal, with one of the roles if any are given."""
    return Depends(Access("contractor", frozenset(roles), portal="contractor"))


def operator(*roles: str) -> Any:
    """Require utility staff on the operator portal, with one of the roles if any are given."""
    return Depends(Access("operator", frozenset(roles), portal="operator"))


Public = Annotated[Caller, public()]
SignedIn = Annotated[Caller, signed_in()]
Contractor = Annotated[Caller, contractor()]
AnyOrigin = Annotated[Caller, Depends(Access("public", look=False, any_origin=True))]
"""An anonymous caller from any origin, accepted even if all services are down; for emergencies."""


def access_of(dependant: Dependant) -> list[Access]:
    """Return the access rules among a route's dependencies."""
    found = [dependant.call] if isinstance(dependant.call, Access) else []
    return found + [access for inner in dependant.dependencies for access in access_of(inner)]


async def ensure_plain_json(request: Request, max_fields: int) -> None:
    """Reject a JSON body that is not UTF-8, has too many fields, or contains a raw or escaped NUL.

    The database cannot store NUL. The check also rejects UTF-16, which the JSON parser would decode
    differently from the text checked here.
    """
    if not _is_json_type(request.headers.get("content-type", "")):
        return
    try:
        text = (await request.body()).decode()
    except UnicodeDecodeError:
        raise BodyNotJson from None
    # The pattern is slow on a large body, and blocks the event loop.
    if "\0" in text or (r"\u0000" in text and _ESCAPED_NUL.search(text)):
        raise BodyNotJson
    if next(islice(_FIELD.finditer(text), max_fields, None), None):
        raise TooManyFields(most=max_fields)


def _is_json_type(content_type: str) -> bool:
    """Return whether FastAPI parses this content type as JSON (any case, `+json` included)."""
    kind, _, subtype = content_type.partition(";")[0].strip().lower().partition("/")
    return kind == "application" and (subtype == "json" or subtype.endswith("+json"))


class AccessRoute(APIRoute):
    """A route that checks access before it reads the request body, and logs list downloads."""

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        """Wrap FastAPI's handler in the access check and the JSON body check."""
        handle, demanded = super().get_route_handler(), access_of(self.dependant)
        # The audit log records its own export, with the filters.
        is_export = self.path.endswith((".csv", ".xlsx")) and not self.path.endswith("/audit.csv")

        async def checked(request: Request) -> Response:
            callers = [await access(request) for access in demanded]
            known = any(caller.session for caller in callers)
            await ensure_plain_json(request, MAX_FIELDS if known else MAX_ANONYMOUS_FIELDS)
            response = await handle(request)
            if is_export and known:
                file = request.scope["path"].removeprefix("/api/v1/")
                # A new key, so that a client cannot avoid the entry by repeating its own.
                await replace(callers[0], key=new_id()).call(RecordExport(file=file))
            return response

        return checked
