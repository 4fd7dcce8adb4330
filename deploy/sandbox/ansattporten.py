"""A simulated Ansattporten, after Digdir's documentation of it and of ID-porten's protocol.

It has the authorization code flow with PKCE, `client_secret_basic`, `acr_values`, a pairwise `sub`,
`authorization_details` for an Altinn 3 resource, and RP-initiated logout. One page replaces the eID
login and the organisation picker.
"""

from __future__ import annotations

import hashlib
import json
import secrets
import time
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qsl, urlencode

import jwt
from fastapi import APIRouter, HTTPException, Request
from fastapi.responses import HTMLResponse, JSONResponse, RedirectResponse, Response

from .oidc import basic_credentials
from .oidc_tokens import AuthorizationParameters
from .pages import render
from .world import TheWorld, World

router = APIRouter(prefix="/ansattporten", tags=["Ansattporten"])
CLIENT_ID = "entreprenorportalen-ansattporten"
TOKEN_SECONDS = 120
ALTINN_RESOURCE = "ansattporten:altinn:resource"
LEVELS = {"substantial": ("substantial", "high"), "high": ("high",)}
"""The levels of eID that each `acr_values` entry admits."""
ORGANISATIONS = {
    "311153056": "FJORDBY RØR AS",
    "312124718": "SUNDET ENTREPRENØR AS",
    "214495511": "LANDSDEKKENDE RØRGRUPPE ASA",
    "217064996": "LANDSDEKKENDE RØRGRUPPE AVD BERGEN",
    "318408122": "LANDSDEKKENDE RØRGRUPPE AVD FØRDE",
}
"""As in Altinn, the choice has both main units and sub-units."""


@dataclass(frozen=True)
class Citizen:
    """A person with an eID, who may represent every organisation in `ORGANISATIONS`."""

    name: str
    pid: str
    """A synthetic national identity number: 80 is added to the month, as in Tenor's test data."""
    eid: str
    acr: str


CITIZENS = {
    "bankid": Citizen("Berit Bend", "01818012345", "BankID", "high"),
    "buypass": Citizen("Bjørn Brønn", "02828112345", "Buypass", "high"),
    "minid": Citizen("Mona Muffe", "03838212345", "MinID", "substantial"),
}


@router.get("/.well-known/openid-configuration")
async def discovery(request: Request) -> dict[str, Any]:
    """Return the discovery document."""
    issuer = _issuer(request)
    return {
        "issuer": issuer,
        "authorization_endpoint": f"{issuer}/authorize",
        "token_endpoint": f"{issuer}/token",
        "end_session_endpoint": f"{issuer}/logout",
        "jwks_uri": f"{issuer}/jwks",
        "response_types_supported": ["code"],
        "subject_types_supported": ["pairwise"],
        "acr_values_supported": list(LEVELS),
        "id_token_signing_alg_values_supported": ["RS256"],
        "token_endpoint_auth_methods_supported": ["client_secret_basic"],
        "code_challenge_methods_supported": ["S256"],
    }


@router.get("/jwks")
async def keys(world: TheWorld) -> dict[str, Any]:
    """Return the public keys that verify ID tokens."""
    return world.ansattporten_tokens.jwks()


@router.get("/authorize")
async def choose(request: Request, world: TheWorld) -> Response:
    """Show the people whose eID has the requested level, and their organisations if requested."""
    _authorization(request, world)
    return HTMLResponse(
        render(
            "ansattporten.html",
            citizens=_admitted(request),
            organisations=ORGANISATIONS if _detail(request) else {},
            query=request.url.query,
        )
    )


@router.get("/chosen")
async def chosen(request: Request, world: TheWorld, who: str = "", orgnr: str = "") -> Response:
    """Redirect with an authorization code, or with `access_denied` if the user cancelled."""
    requested, citizen = _authorization(request, world), _admitted(request).get(who)
    detail = _detail(request)
    lacks_firm = detail.get("representation_is_required") and orgnr not in ORGANISATIONS
    result = {"error": "access_denied"}
    if citizen is not None and not lacks_firm:
        claims = {
            "sub": hashlib.sha256(f"{requested.client_id}:{citizen.pid}".encode()).hexdigest(),
            "pid": citizen.pid,
            "acr": citizen.acr,
            "amr": [citizen.eid],
            "auth_time": int(time.time()),
            "locale": request.query_params.get("ui_locales", "nb"),
            **({"authorization_details": [_granted(detail, orgnr)]} if detail else {}),
        }
        result = {"code": world.ansattporten_tokens.code_for(requested, json.dumps(claims))}
    query = urlencode({**result, "state": requested.state, "iss": _issuer(request)})
    return RedirectResponse(f"{requested.redirect_uri}?{query}", 303)


@router.post("/token")
async def token(request: Request, world: TheWorld) -> JSONResponse:
    """Exchange an authorization code for an ID token."""
    fields, tokens = dict(parse_qsl((await request.body()).decode())), world.ansattporten_tokens
    if basic_credentials(request) != (CLIENT_ID, world.settings.oidc_secret):
        return JSONResponse({"error": "invalid_client"}, 401)
    presented = (fields.get(name, "") for name in ("code", "client_id", "redirect_uri"))
    code, client_id, redirect_uri = presented
    issued = tokens.redeem(code, client_id, redirect_uri, fields.get("code_verifier", ""))
    if issued is None or fields.get("grant_type") != "authorization_code":
        return JSONResponse({"error": "invalid_grant"}, 400)
    now = int(time.time())
    claims = json.loads(issued.sub) | {
        "iss": _issuer(request),
        "aud": CLIENT_ID,
        "iat": now,
        "exp": now + TOKEN_SECONDS,
        "nonce": issued.asked.nonce,
    }
    return JSONResponse(
        {
            "access_token": secrets.token_urlsafe(24),
            "token_type": "Bearer",
            "expires_in": TOKEN_SECONDS,
            "scope": issued.asked.scope,
            "id_token": jwt.encode(
                claims, jwt.Key.load(tokens.key, "RS256"), headers={"kid": tokens.kid}
            ),
            **{name: claims[name] for name in claims.keys() & {"authorization_details"}},
        }
    )


@router.get("/logout")
async def logout(
    world: TheWorld, client_id: str = "", post_logout_redirect_uri: str = ""
) -> RedirectResponse:
    """Return the browser to the client's registered post-logout URI."""
    registered = f"{world.settings.portal_url}/"
    if (client_id, post_logout_redirect_uri) != (CLIENT_ID, registered):
        raise HTTPException(400, "unknown client_id or post_logout_redirect_uri")
    return RedirectResponse(registered, 303)


def _issuer(request: Request) -> str:
    return f"{request.url.scheme}://{request.url.netloc}{router.prefix}"


def _authorization(request: Request, world: World) -> AuthorizationParameters:
    """Return the request's parameters. Responds with 400 if a required one is wrong."""
    query = request.query_params
    required = {
        "client_id": CLIENT_ID,
        "redirect_uri": f"{world.settings.portal_url}/logg-inn/ansattporten/svar",
        "response_type": "code",
        "code_challenge_method": "S256",
    }
    names = ("client_id", "redirect_uri", "state", "nonce", "code_challenge", "scope")
    requested = AuthorizationParameters(*(query.get(name, "") for name in names))
    is_complete = requested.challenge and "openid" in requested.scope.split()
    if not is_complete or any(query.get(name) != value for name, value in required.items()):
        raise HTTPException(400, "invalid_request")
    return requested


def _admitted(request: Request) -> dict[str, Citizen]:
    values = request.query_params.get("acr_values", "substantial").split()
    levels = {level for value in values for level in LEVELS.get(value, ())}
    return {who: citizen for who, citizen in CITIZENS.items() if citizen.acr in levels}


def _detail(request: Request) -> dict[str, Any]:
    """Return the one requested authorization detail, if any. Responds with 400 if it is invalid."""
    if "authorization_details" not in request.query_params:
        return {}
    try:
        [detail] = json.loads(request.query_params["authorization_details"])
        is_valid = (
            detail["type"] == ALTINN_RESOURCE and "urn:altinn:resource:" in detail["resource"]
        )
    except ValueError, KeyError, TypeError:
        is_valid = False
    if not is_valid:
        raise HTTPException(400, "invalid_authorization_details")
    return dict(detail)


def _granted(detail: dict[str, Any], orgnr: str) -> dict[str, Any]:
    if orgnr not in ORGANISATIONS:
        return {"type": detail["type"]}
    party = {
        "orgno": {"authority": "iso6523-actorid-upis", "ID": f"0192:{orgnr}"},
        "resource": detail["resource"].rpartition(":")[2],
        "name": ORGANISATIONS[orgnr],
        "unit_type": "AS",
        **({"actions": detail["actions"].split(",")} if "actions" in detail else {}),
    }
    return {
        "type": detail["type"],
        "resource": detail["resource"],
        "resource_name": "Entreprenørportalen",
        "authorized_parties": [party],
    }
