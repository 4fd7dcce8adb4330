"""The OpenID Connect client: authorization, code exchange and refresh.

Checks follow OpenID Connect Core 3.1.3.7 and RFC 9700: signature by the key of the provider's own
set that `kid` names; issuer, audience, authorized party, nonce, times and `at_hash`.
"""

from __future__ import annotations

import base64
import hashlib
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from typing import Any, Literal
from urllib.parse import urlencode

import jwt
from prometheus_client import Gauge

from services.chassis import clock
from services.chassis.logging import logger
from services.identity.contract.errors import ProviderDenied, ProviderUnavailable
from services.identity.login.rules.oidc import OFFLINE, LoginProvider
from services.identity.login.rules.oidc_errors import Cause, TokenError
from services.identity.login.store import oidc_endpoints
from services.identity.login.store.oidc_endpoints import Provider
from services.identity.login.store.provider_logins import Proofs

log = logger(__name__)
MAX_CONCURRENT = 3
PAUSE_SECONDS = 10.0
"""Backoff after a provider failure, and minimum interval between fetches of its signing keys."""
DISCOVERY_TTL_SECONDS = 3600.0
ALGORITHMS = ["RS256", "PS256", "ES256"]
SKEW_SECONDS = 30
MAX_TOKEN_AGE_SECONDS = 600
"""Maximum age of an ID token, which should have been issued just before it is received."""
FAULT = Gauge(
    "login_provider_fault_timestamp_seconds",
    "When a login or recheck last failed because of a setting",
    ["utility", "setting"],
)
Setting = Literal[
    "ANSATTPORTEN",
    "OIDC_CLIENT_SECRETS",
    "OIDC_PROVIDERS.client_id",
    "OIDC_PROVIDERS.issuer",
    "OIDC_PROVIDERS.roles_claim",
    "OIDC_PROVIDERS.scopes",
    "OIDC_PROVIDERS.verified_email",
]
_SETTING_OF: dict[Cause, Setting] = {
    "secret": "OIDC_CLIENT_SECRETS",
    "client": "OIDC_PROVIDERS.client_id",
    "scopes": "OIDC_PROVIDERS.scopes",
    "consent": "OIDC_PROVIDERS.scopes",
}
_slots = threading.BoundedSemaphore(MAX_CONCURRENT)


@dataclass(frozen=True)
class VerifiedIdentity:
    """A person's verified claims, and the refresh token if one was issued."""

    claims: dict[str, Any]
    refresh_token: str


@dataclass(frozen=True)
class Renewed:
    """A successful token refresh without a valid ID token, so the user's roles are unknown."""

    refresh_token: str


Recheck = VerifiedIdentity | Renewed | Literal["expired", "removed"]


@dataclass
class _ProviderCache:
    """Cached discovery document, signing keys and backoff deadline of one provider."""

    description: dict[str, Any] = field(default_factory=dict)
    described_at: float = float("-inf")
    keys: dict[str, dict[str, Any]] = field(default_factory=dict)
    keys_at: float = float("-inf")
    paused_until: float = float("-inf")


_caches: dict[str, _ProviderCache] = {}


def report_fault(utility: str, setting: Setting, problem: str) -> None:
    """Log a fault in our configuration and raise the alarm `LoginProviderFault`."""
    log.error("login_provider_fault", utility=utility, setting=setting, problem=problem)
    FAULT.labels(utility, setting).set(clock.now().timestamp())


def describe(provider: Provider) -> dict[str, Any]:
    """Return the provider's cached discovery document. Raises ProviderUnavailable."""
    with _provider_request(provider):
        return _description(provider)


def with_query(endpoint: str, query: dict[str, str]) -> str:
    """Append parameters to an endpoint's URL, which may already have some."""
    return f"{endpoint}{'&' if '?' in endpoint else '?'}{urlencode(query)}"


def code_request_url(provider: Provider, proofs: Proofs, **parameters: str) -> str:
    """Return the URL of an authorization code request with PKCE. Raises ProviderUnavailable."""
    query = {
        "response_type": "code",
        "client_id": provider.client_id,
        "state": proofs.state,
        "nonce": proofs.nonce,
        "code_challenge": _base64url(hashlib.sha256(proofs.verifier.encode()).digest()),
        "code_challenge_method": "S256",
    }
    return with_query(str(describe(provider)["authorization_endpoint"]), query | parameters)


def exchange_code(
    provider: Provider, code: str, proofs: Proofs, redirect_uri: str
) -> VerifiedIdentity:
    """Exchange an authorization code. Raises ProviderDenied, ProviderUnavailable."""
    try:
        with _provider_request(provider):
            answer = oidc_endpoints.request_tokens(
                provider,
                _description(provider),
                grant_type="authorization_code",
                code=code,
                code_verifier=proofs.verifier,
                redirect_uri=redirect_uri,
            )
            return _verified_identity(provider, answer, proofs.nonce)
    except TokenError:
        raise ProviderDenied from None


def authorization_url(provider: LoginProvider, proofs: Proofs) -> str:
    """Return the URL that starts a staff login. Raises ProviderUnavailable."""
    return code_request_url(
        provider,
        proofs,
        redirect_uri=oidc_endpoints.redirect_uri(),
        scope=" ".join(provider.scopes_at(describe(provider))),
        **({"prompt": provider.prompt} if provider.prompt else {}),
    )


def redeem(provider: LoginProvider, code: str, proofs: Proofs) -> VerifiedIdentity:
    """Exchange the code of a staff login. Raises ProviderDenied, ProviderUnavailable."""
    vouched = exchange_code(provider, code, proofs, oidc_endpoints.redirect_uri())
    scopes = provider.scopes_at(_caches[provider.issuer].description)
    if not vouched.refresh_token and OFFLINE in scopes:
        report_fault(provider.utility, "OIDC_PROVIDERS.scopes", "no refresh token was issued")
    return vouched


def refresh(provider: LoginProvider, refresh_token: str) -> Recheck:
    """Redeem a refresh token for the person's current claims. Raises ProviderUnavailable."""
    try:
        with _provider_request(provider):
            # Without `scope` the grant's own scopes apply, even if the setting has changed since.
            answer = oidc_endpoints.request_tokens(
                provider,
                _description(provider),
                grant_type="refresh_token",
                refresh_token=refresh_token,
            )
    except TokenError as problem:
        return "removed" if problem.cause == "removed" else "expired"
    # The old token may now be spent, so return the new one even if a later step fails.
    refresh_token = str(answer.get("refresh_token") or refresh_token)
    if "id_token" in answer:  # optional here: OpenID Connect Core, 12.2
        with suppress(ProviderDenied, ProviderUnavailable), _provider_request(provider):
            return _verified_identity(provider, answer | {"refresh_token": refresh_token}, "")
    return Renewed(refresh_token)


def clear_cache() -> None:
    """Clear the cached discovery documents and keys, and the reported faults."""
    _caches.clear()
    FAULT.clear()


@contextmanager
def _provider_request(provider: Provider) -> Iterator[None]:
    """Limit concurrent requests, and pause them after an outage.

    An outage or a fault of our client becomes ProviderUnavailable. A TokenError that concerns one
    person passes through.
    """
    known = _caches.setdefault(provider.issuer, _ProviderCache())
    unavailable = ProviderUnavailable(retry_after=int(PAUSE_SECONDS))
    if clock.monotonic() < known.paused_until or not _slots.acquire(blocking=False):
        raise unavailable
    try:
        yield
    except TokenError as problem:
        log.warning("provider_refused", error=str(problem))
        if problem.cause in _SETTING_OF:
            _report(provider, _SETTING_OF[problem.cause], str(problem))
        if problem.cause in ("expired", "removed", "consent"):
            raise
        if problem.cause == "outage":
            known.paused_until = clock.monotonic() + PAUSE_SECONDS
        raise unavailable from None
    except oidc_endpoints.FAILURES as problem:
        if isinstance(problem, oidc_endpoints.WrongIssuerError):
            _report(provider, "OIDC_PROVIDERS.issuer", str(problem))
        known.paused_until = clock.monotonic() + PAUSE_SECONDS
        log.warning("provider_unavailable", problem=type(problem).__name__)
        raise unavailable from None
    finally:
        _slots.release()


def _report(provider: Provider, setting: Setting, problem: str) -> None:
    is_staff_login = isinstance(provider, LoginProvider)
    report_fault(provider.utility, setting if is_staff_login else "ANSATTPORTEN", problem)


def _base64url(content: bytes) -> str:
    return base64.urlsafe_b64encode(content).rstrip(b"=").decode()


def _description(provider: Provider) -> dict[str, Any]:
    known = _caches[provider.issuer]
    if clock.monotonic() - known.described_at > DISCOVERY_TTL_SECONDS:
        known.description = oidc_endpoints.discover(provider)
        known.described_at = clock.monotonic()
    return known.description


def _verified_identity(provider: Provider, answer: dict[str, Any], nonce: str) -> VerifiedIdentity:
    access_token = answer.get("access_token")
    try:
        claims = _verify_id_token(provider, str(answer["id_token"]), nonce, access_token)
    except (jwt.PyJWTError, ProviderDenied) as problem:
        log.warning("id_token_refused", reason=type(problem).__name__)
        _report(provider, "OIDC_PROVIDERS.issuer", "the ID token failed verification")
        raise ProviderDenied from None
    if isinstance(provider, LoginProvider):
        claims |= _from_userinfo(provider, claims, access_token)
    return VerifiedIdentity(claims, str(answer.get("refresh_token") or ""))


def _from_userinfo(
    provider: LoginProvider, claims: dict[str, Any], access_token: str | None
) -> dict[str, Any]:
    """Return the profile claims that the ID token lacks.

    In the code flow a provider may serve them from UserInfo alone (OpenID Connect Core, 5.4). If
    that request fails they stay absent, which denies access but removes no role.
    """
    description = _caches[provider.issuer].description
    lacking = {"email", provider.roles_claim} - claims.keys()
    if not (lacking and access_token and "userinfo_endpoint" in description):
        return {}
    try:
        found = oidc_endpoints.userinfo(description, access_token)
    except oidc_endpoints.FAILURES as problem:
        log.warning("userinfo_unavailable", problem=type(problem).__name__)
        return {}
    if found.get("sub") != claims["sub"]:
        return {}
    taken = {name: found[name] for name in (*lacking, "name") if name in found}
    if "email" in taken:  # an address and its verification must come from the same source
        taken["email_verified"] = found.get("email_verified")
    return taken


def _verify_id_token(
    provider: Provider, id_token: str, nonce: str, access_token: str | None
) -> dict[str, Any]:
    """Return the ID token's claims. Raises PyJWTError or ProviderDenied when a check fails."""
    header = jwt.get_unverified_header(id_token)
    algorithm = header.get("alg")
    key = _key_for(provider, str(header.get("kid", "")))
    if algorithm not in ALGORITHMS or key.get("alg", algorithm) != algorithm:
        raise ProviderDenied
    claims: dict[str, Any] = jwt.decode(
        id_token,
        jwt.PyJWK(key, algorithm),
        algorithms=ALGORITHMS,
        audience=provider.client_id,
        # The setting has no trailing slash, but the provider's own spelling may have one.
        issuer=_caches[provider.issuer].description.get("issuer", provider.issuer),
        options={
            "require": ["iss", "aud", "sub", "iat", "exp"],
            "verify_exp": False,  # `_is_fresh` uses our own clock
            "verify_iat": False,
            "verify_nbf": False,
        },
    )
    is_ours_alone = claims["aud"] in (provider.client_id, [provider.client_id])
    party = claims.get("azp", provider.client_id if is_ours_alone else None)
    if (
        party != provider.client_id
        or not _is_fresh(claims)
        or (nonce and claims.get("nonce") != nonce)
        or not isinstance(claims.get("amr", []), list)
        or not _matches_access_token(claims, access_token)
    ):
        raise ProviderDenied
    return claims


def _is_fresh(claims: dict[str, Any]) -> bool:
    times = claims["iat"], claims["exp"], claims.get("nbf", 0)
    if not all(isinstance(each, int | float) for each in times):
        return False
    issued, expires, not_before = times
    now = clock.now().timestamp()
    has_begun = max(issued, not_before) <= now + SKEW_SECONDS
    return bool(
        has_begun and expires >= now - SKEW_SECONDS and now - issued <= MAX_TOKEN_AGE_SECONDS
    )


def _matches_access_token(claims: dict[str, Any], access_token: str | None) -> bool:
    """Check `at_hash`, the left half of the access token's hash.

    All of `ALGORITHMS` use SHA-256.
    """
    if not access_token or "at_hash" not in claims:
        return True
    return bool(
        claims["at_hash"] == _base64url(hashlib.sha256(access_token.encode()).digest()[:16])
    )


def _key_for(provider: Provider, kid: str) -> dict[str, Any]:
    """Return the provider's signing key for `kid`.

    An unknown `kid` triggers a rate-limited refetch.
    """
    known = _caches[provider.issuer]
    if kid not in known.keys and clock.monotonic() - known.keys_at > PAUSE_SECONDS:
        known.keys_at = clock.monotonic()
        known.keys = oidc_endpoints.signing_keys(_description(provider))
    if kid not in known.keys:
        raise ProviderDenied
    return known.keys[kid]
