"""Checks of each OpenID Connect provider that need no user login."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any
from urllib.parse import parse_qs, urlsplit

import requests

from deploy.doctor.check import TIMEOUT_SECONDS, Problem
from services.identity.login.rules.oidc import OFFLINE, LoginProvider
from services.identity.login.rules.oidc_errors import TokenError
from services.identity.login.store import oidc_endpoints
from services.identity.login.store.oidc_client import ALGORITHMS
from services.identity.settings import identity_settings

Description = dict[str, Any]
_OBJECT_ID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def check_login() -> Iterator[Problem]:
    """Check discovery, keys, the client secret, the redirect URI, scopes and claims."""
    providers = identity_settings().oidc_providers
    if not providers:
        yield Problem("not_configured", level="skipped")
    seen: set[str] = set()
    for provider in providers:
        problems = [Problem("duplicate")] if provider.utility in seen else _check(provider)
        seen.add(provider.utility)
        for problem in problems:
            yield replace(problem, values={"utility": provider.utility, **problem.values})


def _check(provider: LoginProvider) -> Iterator[Problem]:
    if not any(provider.roles.values()):
        yield Problem("no_roles")
    try:
        description = oidc_endpoints.discover(provider)
        yield from _keys(description)
        yield from _scopes(provider, description)
        if _is_entra(description):
            yield from _entra(provider)
        rejected = _client(provider, description)
        yield rejected or _authorization(provider, description)
    except oidc_endpoints.WrongIssuerError as error:
        yield Problem("wrong_issuer", {"issuer": provider.issuer, "found": str(error)})
    except oidc_endpoints.FAILURES as error:
        yield Problem("no_answer", {"issuer": provider.issuer, "error": type(error).__name__})


def _is_entra(description: Description) -> bool:
    return "msgraph_host" in description


def _keys(description: Description) -> Iterator[Problem]:
    keys = oidc_endpoints.signing_keys(description).values()
    if not any(
        key.get("kty") in ("RSA", "EC") and key.get("alg", ALGORITHMS[0]) in ALGORITHMS
        for key in keys
    ):
        yield Problem("no_keys", {"algorithms": ", ".join(ALGORITHMS)})


def _scopes(provider: LoginProvider, description: Description) -> Iterator[Problem]:
    scopes = provider.scopes_at(description)
    if "openid" not in scopes:
        yield Problem("no_openid")
    if OFFLINE not in scopes:
        yield Problem("no_offline_access", level="failed" if _is_entra(description) else "warning")
    if unknown := set(scopes) - set(description.get("scopes_supported") or scopes):
        yield Problem("unknown_scopes", {"scopes": " ".join(sorted(unknown))}, "warning")


def _entra(provider: LoginProvider) -> Iterator[Problem]:
    if provider.roles_claim == "groups":
        yield Problem("entra_groups", level="warning")
        values = filter(None, [*provider.roles, provider.required_role])
        if names := [value for value in values if not _OBJECT_ID.fullmatch(value)]:
            yield Problem("entra_group_names", {"names": ", ".join(names)}, "warning")
    if provider.prompt == "consent":
        yield Problem("entra_prompt", level="warning")
    if not provider.verified_email:
        yield Problem("entra_unverified", level="warning")
    yield Problem("entra_claims", level="ok")


def _client(provider: LoginProvider, description: Description) -> Problem | None:
    """Redeem a made-up code: a provider authenticates the client before it rejects the code.

    Entra ID can reject a malformed code first, so there the client credentials grant is used. The
    token is discarded.
    """
    if provider.utility not in identity_settings().oidc_client_secrets:
        return Problem("no_secret")
    grant = {
        "grant_type": "authorization_code",
        "code": "doctor",
        "code_verifier": "v" * 43,
        "redirect_uri": oidc_endpoints.redirect_uri(),
    }
    if _is_entra(description):
        scope = f"https://{description['msgraph_host']}/.default"
        grant = {"grant_type": "client_credentials", "scope": scope}
    try:
        oidc_endpoints.request_tokens(provider, description, **grant)
    except TokenError as error:
        if error.cause in ("secret", "client"):
            return Problem("client_rejected", {"error": str(error)})
        if error.cause == "outage":
            return Problem("no_answer", {"issuer": provider.issuer, "error": str(error)})
    return None


def _authorization(provider: LoginProvider, description: Description) -> Problem:
    """Begin a login without a user. A provider shows an error page for an unknown redirect URI."""
    redirect_uri = oidc_endpoints.redirect_uri()
    query = {
        "response_type": "code",
        "client_id": provider.client_id,
        "redirect_uri": redirect_uri,
        "scope": " ".join(provider.scopes_at(description)),
        "code_challenge": "c" * 43,
        "code_challenge_method": "S256",
        "prompt": "none",
    }
    response = requests.get(
        description["authorization_endpoint"], query, timeout=TIMEOUT_SECONDS, allow_redirects=False
    )
    if response.status_code == requests.codes.bad_request:
        return Problem("redirect_rejected", {"redirect_uri": redirect_uri})
    returned = parse_qs(urlsplit(response.headers.get("Location", "")).query)
    if returned.get("error") == ["invalid_scope"]:
        return Problem("scopes_rejected")
    return Problem("try_it", {"redirect_uri": redirect_uri, "claim": provider.roles_claim}, "ok")
