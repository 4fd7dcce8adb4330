"""A simulated SSO provider: OpenID Connect with authorization code and PKCE.

Paths, parameters and errors follow OpenID Connect Core 1.0, Discovery 1.0 and RFC 6749, 7636, 9207.
Where the standards leave a choice, it behaves as Microsoft documents for Entra ID: a refresh token
needs `offline_access`, and an error carries its AADSTS number in `error_codes`. A page that lists
the accounts replaces the provider's login form.
"""

from __future__ import annotations

import secrets
from base64 import b64decode
from typing import Any
from urllib.parse import parse_qs, unquote_plus, urlencode

from fastapi import APIRouter, HTTPException, Request
from fastapi.responses import HTMLResponse, JSONResponse, RedirectResponse
from pydantic import BaseModel, Field

from .faults import Mode
from .oidc_people import Person
from .oidc_tokens import TOKEN_SECONDS, AuthorizationParameters
from .pages import render
from .world import TheWorld, World

router = APIRouter(tags=["OpenID Connect"])
HELD_BACK: frozenset[Mode] = frozenset({"429", "500", "hang"})


class ChangePerson(BaseModel):
    """A request to change or disable an account at the SSO provider."""

    sub: str = Field(max_length=100)
    email: str | None = None
    groups: tuple[str, ...] | None = None
    amr: tuple[str, ...] | None = None
    removed: bool | None = None
    overage: bool | None = None
    consented: bool | None = None
    end_session: bool = False


class _GrantError(Exception):
    """The AADSTS number and description of an `invalid_grant`."""


@router.post("/api/people")
async def change_person(request: ChangePerson, world: TheWorld) -> dict[str, Any]:
    """Change an account as the provider's administrator would. For tests."""
    changes = request.model_dump(exclude={"sub", "end_session"}, exclude_none=True)
    if request.end_session:
        world.tokens.end_session(request.sub)
    try:
        return world.people.change(request.sub, **changes).claims()
    except KeyError:
        raise HTTPException(404, "no such person") from None


@router.get("/oidc/.well-known/openid-configuration")
async def discovery(request: Request) -> dict[str, Any]:
    """Return the OpenID Connect discovery document."""
    issuer = _issuer(request)
    return {
        "issuer": issuer,
        "authorization_endpoint": f"{issuer}/authorize",
        "token_endpoint": f"{issuer}/token",
        "jwks_uri": f"{issuer}/jwks",
        "response_types_supported": ["code"],
        "scopes_supported": ["openid", "profile", "email", "offline_access"],
        "subject_types_supported": ["public"],
        "id_token_signing_alg_values_supported": ["RS256"],
        "token_endpoint_auth_methods_supported": ["client_secret_basic"],
        "code_challenge_methods_supported": ["S256"],
        "authorization_response_iss_parameter_supported": True,
    }


@router.get("/oidc/jwks")
async def keys(world: TheWorld) -> dict[str, Any]:
    """Return the public keys that verify ID tokens."""
    return world.tokens.jwks()


class Authorization:
    """The query of an authorization request."""

    def __init__(
        self,
        *,
        client_id: str = "",
        redirect_uri: str = "",
        response_type: str = "",
        scope: str = "",
        state: str = "",
        nonce: str = "",
        code_challenge: str = "",
        code_challenge_method: str = "",
    ) -> None:
        self.asked = AuthorizationParameters(
            client_id, redirect_uri, state, nonce, code_challenge, scope
        )
        self.sound = (
            response_type == "code"
            and "openid" in scope.split()
            and code_challenge_method == "S256"
            and len(code_challenge) == 43
        )

    def ensure_known(self, world: World) -> None:
        """Respond with 400, without redirecting, if the client or redirect URI is unregistered."""
        own = (world.settings.oidc_client, f"{world.settings.operator_url}/logg-inn/tilbyder/svar")
        if (self.asked.client_id, self.asked.redirect_uri) != own:
            raise HTTPException(400, "unknown client_id or redirect_uri")

    def answer(self, request: Request, **parameters: str) -> RedirectResponse:
        """Redirect to the portal with these parameters, `state` and `iss`."""
        query = urlencode({**parameters, "state": self.asked.state, "iss": _issuer(request)})
        return RedirectResponse(f"{self.asked.redirect_uri}?{query}", 303)


@router.get("/oidc/authorize", response_class=HTMLResponse)
async def choose(request: Request, world: TheWorld) -> Any:
    """Show the account picker that replaces the login form."""
    requested = _authorization(request)
    requested.ensure_known(world)
    if not requested.sound:
        return requested.answer(request, error="invalid_request")
    return HTMLResponse(
        render(
            "oidc.html",
            people=world.people.present(),
            query=request.url.query,
            provider="Fjordby ID",
        )
    )


@router.get("/oidc/chosen")
async def chosen(request: Request, world: TheWorld, sub: str = "") -> RedirectResponse:
    """Redirect with an authorization code, or with `access_denied` for an unknown account."""
    requested = _authorization(request)
    requested.ensure_known(world)
    if not requested.sound:
        return requested.answer(request, error="invalid_request")
    person = world.people.find(sub)
    if person is None:
        return requested.answer(request, error="access_denied")
    return requested.answer(request, code=world.tokens.code_for(requested.asked, person.sub))


@router.post("/oidc/token")
async def token(request: Request, world: TheWorld) -> JSONResponse:
    """Exchange an authorization code or refresh token for an ID token."""
    fault = world.fault_for("oidc")
    mode = fault.mode if fault else None
    if fault is not None and mode in HELD_BACK:
        if mode == "hang":
            await fault.hold()
        return JSONResponse({"error": "temporarily_unavailable"}, 429 if mode == "429" else 503)
    fields = {name: values[0] for name, values in parse_qs((await request.body()).decode()).items()}
    client = basic_credentials(request)
    right = (world.settings.oidc_client, world.settings.oidc_secret)
    if not secrets.compare_digest(":".join(client), ":".join(right)):
        return _error("invalid_client", 7000215, "Invalid client secret.", status=401)
    try:
        person, requested = _granted(fields, world)
    except _GrantError as problem:
        return _error("invalid_grant", *problem.args)
    nonce = requested.nonce if requested else ""
    answer = {
        "access_token": secrets.token_urlsafe(24),
        "token_type": "Bearer",
        "expires_in": TOKEN_SECONDS,
        "id_token": world.tokens.id_token(_issuer(request), client[0], person, nonce, mode),
    }
    if requested is None or "offline_access" in requested.scope.split():
        answer["refresh_token"] = world.tokens.refresh_for(person.sub, client[0])
    return JSONResponse(answer)


def _error(error: str, number: int, description: str, *, status: int = 400) -> JSONResponse:
    described = f"AADSTS{number}: {description}"
    body = {"error": error, "error_description": described, "error_codes": [number]}
    return JSONResponse(body, status)


def _issuer(request: Request) -> str:
    """Return the issuer URL, derived from the host name of the request."""
    return f"{request.url.scheme}://{request.url.netloc}/oidc"


def _authorization(request: Request) -> Authorization:
    known = {
        "client_id", "redirect_uri", "response_type", "scope", "state", "nonce",
        "code_challenge", "code_challenge_method",
    }  # fmt: skip
    return Authorization(**{k: v for k, v in request.query_params.items() if k in known})


def _granted(fields: dict[str, str], world: World) -> tuple[Person, AuthorizationParameters | None]:
    """Return the person and, for a code, its authorization request. Raises _GrantError."""
    client = world.settings.oidc_client
    if fields.get("grant_type") == "refresh_token":
        sub, requested = world.tokens.refreshed(fields.get("refresh_token", ""), client), None
        if sub is None:
            raise _GrantError(70043, "The refresh token has expired.")
    else:
        issued = world.tokens.redeem(
            fields.get("code", ""),
            client,
            fields.get("redirect_uri", ""),
            fields.get("code_verifier", ""),
        )
        if issued is None:
            raise _GrantError(70000, "The authorization code is not valid.")
        sub, requested = issued.sub, issued.asked
    person = world.people.find(sub)
    if person is None:
        raise _GrantError(50057, "The user account is disabled.")
    if not person.consented:
        raise _GrantError(65001, "The application has not been granted consent.")
    return person, requested


def basic_credentials(request: Request) -> tuple[str, str]:
    """Return the client id and secret from HTTP Basic authentication (RFC 6749, 2.3.1)."""
    scheme, _, value = request.headers.get("authorization", "").partition(" ")
    if scheme.lower() != "basic":
        return "", ""
    try:
        name, _, secret = b64decode(value, validate=True).decode().partition(":")
    except ValueError:
        return "", ""
    return unquote_plus(name), unquote_plus(secret)
