"""A utility's own login (OpenID Connect): asked briefly, believed only after every check.

Checks follow OpenID Connect Core 3.1.3.7 and RFC 9700: signature by the key of the provider's own
set that `kid` names; issuer, audience, authorized party, nonce, times and `at_hash`.
"""

from __future__ import annotations

import base64
import hashlib
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlencode

import jwt
import requests

from services.chassis import clock
from services.chassis.logging import logger
from services.identity.contract.errors import ProviderDenied, ProviderUnavailable
from services.identity.domain.login_provider import LoginProvider
from services.identity.settings import identity_settings
from services.identity.store.provider_logins import Proofs

log = logger(__name__)
TIMEOUT = (1.0, 2.0)
"""Seconds to connect, and between two bytes: a slow provider must not hold our workers."""
AT_ONCE = 3
PAUSE_SECONDS = 10.0
"""After a failure the provider is left alone, and so are its keys after an unknown one."""
DESCRIPTION_SECONDS = 3600.0
ALGORITHMS = ["RS256", "PS256", "ES256"]
SKEW_SECONDS = 30
OLDEST_SECONDS = 600
"""An id token is made at the moment it is fetched."""
ABOUT_THE_PERSON = ("invalid_grant", "access_denied")
"""Errors of RFC 6749 that say something of who came; others are about the provider or about us."""
_PATH = "/logg-inn/tilbyder/svar"
_seats = threading.BoundedSemaphore(AT_ONCE)


@dataclass(frozen=True)
class Vouched:
    """What a provider says of somebody, proven, and what to ask again with."""

    claims: dict[str, Any]
    refresh_token: str


@dataclass
class _Known:
    """What is remembered of one provider."""

    description: dict[str, Any] = field(default_factory=dict)
    described_at: float = float("-inf")
    keys: dict[str, dict[str, Any]] = field(default_factory=dict)
    keys_at: float = float("-inf")
    paused_until: float = float("-inf")


_known: dict[str, _Known] = {}


class _ProviderError(Exception):
    """The token endpoint's error code (RFC 6749, 5.2)."""


def address(provider: LoginProvider, proofs: Proofs) -> str:
    """Return the authorization URL, with PKCE. Raises ProviderUnavailable."""
    with _asking(provider):
        endpoint = str(_description(provider)["authorization_endpoint"])
    query = {
        "response_type": "code",
        "client_id": provider.client_id,
        "redirect_uri": _redirect_uri(),
        "scope": provider.scopes,
        "state": proofs.state,
        "nonce": proofs.nonce,
        "code_challenge": _base64url(hashlib.sha256(proofs.verifier.encode()).digest()),
        "code_challenge_method": "S256",
    }
    return f"{endpoint}{'&' if '?' in endpoint else '?'}{urlencode(query)}"


def redeem(provider: LoginProvider, code: str, proofs: Proofs) -> Vouched:
    """Exchange an authorization code. Raises ProviderDenied, ProviderUnavailable."""
    with _asking(provider):
        answer = _request_tokens(
            provider,
            grant_type="authorization_code",
            code=code,
            code_verifier=proofs.verifier,
            redirect_uri=_redirect_uri(),
        )
        return _vouched(provider, answer, proofs.nonce)


def ask_again(provider: LoginProvider, refresh_token: str) -> Vouched:
    """Fetch the person's current claims. Raises ProviderDenied, ProviderUnavailable."""
    with _asking(provider):
        answer = _request_tokens(
            provider, grant_type="refresh_token", refresh_token=refresh_token, scope=provider.scopes
        )
        return _vouched(provider, {"refresh_token": refresh_token, **answer}, "")


def forget() -> None:
    """Ask every provider for its description and keys anew."""
    _known.clear()


@contextmanager
def _asking(provider: LoginProvider) -> Iterator[None]:
    """A seat, unless the provider just failed; its failures in our own words."""
    known = _known.setdefault(provider.issuer, _Known())
    if clock.monotonic() < known.paused_until or not _seats.acquire(blocking=False):
        raise ProviderUnavailable(retry_after=int(PAUSE_SECONDS))
    try:
        yield
    except _ProviderError as problem:
        log.warning("provider_refused", error=str(problem))
        if str(problem) not in ABOUT_THE_PERSON:
            known.paused_until = clock.monotonic() + PAUSE_SECONDS
            raise ProviderUnavailable(retry_after=int(PAUSE_SECONDS)) from None
        raise ProviderDenied from None
    except (requests.RequestException, ValueError, KeyError, TypeError) as problem:
        known.paused_until = clock.monotonic() + PAUSE_SECONDS
        log.warning("provider_unavailable", problem=type(problem).__name__)
        raise ProviderUnavailable(retry_after=int(PAUSE_SECONDS)) from None
    finally:
        _seats.release()


def _redirect_uri() -> str:
    return identity_settings().operator_url.rstrip("/") + _PATH


def _base64url(content: bytes) -> str:
    return base64.urlsafe_b64encode(content).rstrip(b"=").decode()


def _request_tokens(provider: LoginProvider, **grant: str) -> dict[str, Any]:
    """Call the token endpoint with `client_secret_basic`."""
    secret = identity_settings().oidc_client_secrets[provider.utility]
    response = requests.post(
        _description(provider)["token_endpoint"],
        data=grant,
        auth=(provider.client_id, secret.get_secret_value()),
        headers={"Accept": "application/json"},
        timeout=TIMEOUT,
        allow_redirects=False,
    )
    if response.status_code >= requests.codes.internal_server_error:
        response.raise_for_status()
    answer = dict(response.json())
    if "error" in answer:
        raise _ProviderError(answer["error"])
    return answer


def _description(provider: LoginProvider) -> dict[str, Any]:
    """Discovery 1.0; its endpoints are reached as safely as the issuer itself."""
    known = _known[provider.issuer]
    if clock.monotonic() - known.described_at > DESCRIPTION_SECONDS:
        found = _get(f"{provider.issuer}/.well-known/openid-configuration")
        scheme = provider.issuer.partition("://")[0] + "://"
        endpoints = [found["authorization_endpoint"], found["token_endpoint"], found["jwks_uri"]]
        if found["issuer"] != provider.issuer or not all(
            str(endpoint).startswith(scheme) for endpoint in endpoints
        ):
            raise ValueError("the description is another provider's")
        known.description, known.described_at = found, clock.monotonic()
    return known.description


def _get(url: str) -> dict[str, Any]:
    response = requests.get(url, timeout=TIMEOUT, allow_redirects=False)
    response.raise_for_status()
    if response.status_code != requests.codes.ok:
        raise ValueError("not an answer")
    found: dict[str, Any] = response.json()
    return found


def _vouched(provider: LoginProvider, answer: dict[str, Any], nonce: str) -> Vouched:
    try:
        claims = _believed(provider, str(answer["id_token"]), nonce, answer.get("access_token"))
    except (jwt.PyJWTError, ProviderDenied) as problem:
        log.warning("id_token_refused", reason=type(problem).__name__)
        raise ProviderDenied from None
    return Vouched(claims, str(answer.get("refresh_token") or ""))


def _believed(
    provider: LoginProvider, id_token: str, nonce: str, access_token: str | None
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
        issuer=provider.issuer,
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
    return bool(has_begun and expires >= now - SKEW_SECONDS and now - issued <= OLDEST_SECONDS)


def _matches_access_token(claims: dict[str, Any], access_token: str | None) -> bool:
    """`at_hash` is the left half of the token's hash; all of `ALGORITHMS` use SHA-256."""
    if not access_token or "at_hash" not in claims:
        return True
    return bool(
        claims["at_hash"] == _base64url(hashlib.sha256(access_token.encode()).digest()[:16])
    )


def _key_for(provider: LoginProvider, kid: str) -> dict[str, Any]:
    """The signing key from the provider's own set, which is seldom reread for an unknown `kid`."""
    known = _known[provider.issuer]
    if kid not in known.keys and clock.monotonic() - known.keys_at > PAUSE_SECONDS:
        known.keys_at = clock.monotonic()
        found = map(dict, _get(_description(provider)["jwks_uri"])["keys"])
        known.keys = {str(key.get("kid")): key for key in found if key.get("use", "sig") == "sig"}
    if kid not in known.keys:
        raise ProviderDenied
    return known.keys[kid]
