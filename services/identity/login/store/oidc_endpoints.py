"""HTTP requests to an OpenID Connect provider. Nothing is cached, and no redirect is followed."""

from __future__ import annotations

from typing import Any
from urllib.parse import quote

import requests

from services.chassis import http_client
from services.identity.login.rules.ansattporten import Ansattporten
from services.identity.login.rules.oidc import LoginProvider
from services.identity.login.rules.oidc_errors import TokenError
from services.identity.settings import identity_settings

Provider = LoginProvider | Ansattporten
TIMEOUT = (1.0, 2.0)
"""Connect and read timeouts in seconds, so that a slow provider cannot tie up workers."""
FAILURES = (requests.RequestException, ValueError, KeyError, TypeError)
"""Exceptions that a request raises when the provider is down or its response is malformed."""
_CALLBACK = "/logg-inn/tilbyder/svar"
_ENDPOINTS = ("authorization_endpoint", "token_endpoint", "jwks_uri")


class WrongIssuerError(ValueError):
    """The configured issuer has no usable discovery document of its own."""


def redirect_uri() -> str:
    """Return the URL that must be registered at the provider."""
    return identity_settings().url_of("operator") + _CALLBACK


def discover(provider: Provider) -> dict[str, Any]:
    """Fetch the discovery document (Discovery 1.0, 4). Raises WrongIssuerError, or FAILURES."""
    url = f"{provider.issuer}/.well-known/openid-configuration"
    response = http_client.request("GET", url, timeout=TIMEOUT)
    _raise_for_outage(response)
    if response.status_code != requests.codes.ok:
        raise WrongIssuerError(f"HTTP {response.status_code}")
    found = dict(response.json())
    if str(found.get("issuer")).rstrip("/") != provider.issuer:
        raise WrongIssuerError(f"issuer {found.get('issuer')}")
    scheme = provider.issuer.partition("://")[0] + "://"
    for name in (*_ENDPOINTS, *found.keys() & {"userinfo_endpoint"}):
        if not str(found.get(name)).startswith(scheme):
            raise WrongIssuerError(f"{name} {found.get(name)}")
    return found


def signing_keys(description: dict[str, Any]) -> dict[str, dict[str, Any]]:
    """Fetch the provider's signing keys, by `kid`."""
    found = map(dict, _get(description["jwks_uri"])["keys"])
    return {str(key.get("kid")): key for key in found if key.get("use", "sig") == "sig"}


def request_tokens(provider: Provider, description: dict[str, Any], **grant: str) -> dict[str, Any]:
    """Call the token endpoint with `client_secret_basic`. Raises TokenError, or FAILURES."""
    if isinstance(provider, Ansattporten):
        secret = provider.client_secret.get_secret_value()
        grant["client_id"] = provider.client_id  # Digdir requires it in the body as well
    else:
        secret = identity_settings().oidc_client_secrets[provider.utility].get_secret_value()
    response = http_client.request(
        "POST",
        description["token_endpoint"],
        data=grant,
        # RFC 6749, 2.3.1: both parts are form-encoded first, which `requests` does not do.
        auth=(quote(provider.client_id, safe=""), quote(secret, safe="")),
        headers={"Accept": "application/json"},
        timeout=TIMEOUT,
    )
    _raise_for_outage(response)
    answer = dict(response.json())
    if "error" in answer:
        raise TokenError(answer)
    return answer


def userinfo(description: dict[str, Any], access_token: str) -> dict[str, Any]:
    """Fetch the claims of the access token's subject (OpenID Connect Core, 5.3)."""
    return _get(description["userinfo_endpoint"], Authorization=f"Bearer {access_token}")


def _get(url: str, **headers: str) -> dict[str, Any]:
    response = http_client.request("GET", url, headers=headers, timeout=TIMEOUT)
    if response.status_code != requests.codes.ok:
        raise requests.HTTPError(f"HTTP {response.status_code}")
    return dict(response.json())


def _raise_for_outage(response: requests.Response) -> None:
    status = response.status_code
    if status == requests.codes.too_many_requests or status >= requests.codes.server_error:
        raise requests.HTTPError(f"HTTP {status}")
