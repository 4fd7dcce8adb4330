"""The checks of an ID token (OpenID Connect Core 3.1.3.7), beyond the sandbox's faults."""

from __future__ import annotations

from unittest.mock import Mock

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from jwt.algorithms import ECAlgorithm

from services.chassis import clock
from services.identity.contract.errors import ProviderDenied
from services.identity.login.rules.oidc import LoginProvider
from services.identity.login.store import oidc_client, oidc_endpoints

KEY = ec.generate_private_key(ec.SECP256R1())
PROVIDER = LoginProvider.model_construct(
    utility="fjordby", issuer="https://login.example", client_id="portal"
)
ACCESS_TOKEN, ITS_HASH = "jHkWEdUXMU1BwAsC4vtUsZwnNvTIxEl0z9K3vx5KF0Y", "77QmUPtjPfzWtF2AnpK9RQ"
"""The example in appendix A.3 of the specification."""


@pytest.fixture(autouse=True)
def _known_key(monkeypatch: pytest.MonkeyPatch) -> None:
    keys = {"1": ECAlgorithm.to_jwk(KEY.public_key(), as_dict=True)}
    monkeypatch.setitem(oidc_client._caches, PROVIDER.issuer, oidc_client._ProviderCache(keys=keys))


def verified(changes: dict[str, object], access_token: str = ACCESS_TOKEN) -> dict[str, object]:
    """Verify an ID token with these changed claims; times are seconds from now."""
    now = int(clock.now().timestamp())
    claims = {
        "iss": PROVIDER.issuer,
        "aud": "portal",
        "sub": "kari",
        "iat": 0,
        "exp": 600,
    } | changes
    claims |= {name: now + claims[name] for name in ("iat", "exp", "nbf") if name in claims}
    token = jwt.encode(claims, jwt.Key.load(KEY, "ES256"), headers={"kid": "1"})
    answer = {"id_token": token, "access_token": access_token}
    return oidc_client._verified_identity(PROVIDER, answer, "").claims


@pytest.mark.parametrize(
    "changes",
    [
        {"aud": ["portal"]},
        {"aud": ["portal", "api"], "azp": "portal"},
        {"at_hash": ITS_HASH},
        {"iat": 20},
        {"iat": -60, "exp": -5},
    ],
    ids=str,
)
def test_accepted(changes: dict[str, object]) -> None:
    assert verified(changes)["sub"] == "kari"


@pytest.mark.parametrize(
    "changes",
    [
        {"aud": ["portal", "api"]},
        {"azp": "another"},
        {"at_hash": "another"},
        {"iat": 300},
        {"iat": -900},
        {"nbf": 300},
        {"exp": -300},
        {"sub": 7},
        {"amr": "mfa"},
    ],
    ids=str,
)
def test_refused(changes: dict[str, object]) -> None:
    with pytest.raises(ProviderDenied):
        verified(changes)


def test_an_issuer_may_end_with_a_slash() -> None:
    oidc_client._caches[PROVIDER.issuer].description = {"issuer": f"{PROVIDER.issuer}/"}
    assert verified({"iss": f"{PROVIDER.issuer}/"})["sub"] == "kari"
    with pytest.raises(ProviderDenied):
        verified({})


@pytest.mark.parametrize(
    ("in_token", "in_userinfo", "added"),
    [
        ({}, {"roles": ["vakt"], "amr": ["mfa"]}, {"roles": ["vakt"]}),
        ({}, {"sub": "another", "roles": ["vakt"]}, {}),
        ({"roles": []}, {"roles": ["vakt"]}, {}),
        ({"email": "a@vann.example"}, {"email": "b@vann.example", "email_verified": True}, {}),
        (
            {"email_verified": True},
            {"email": "b@vann.example"},
            {"email": "b@vann.example", "email_verified": None},
        ),
    ],
)
def test_userinfo_adds_only_the_profile_claims_that_the_token_lacks(
    in_token: dict[str, object],
    in_userinfo: dict[str, object],
    added: dict[str, object],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    oidc_client._caches[PROVIDER.issuer].description = {"userinfo_endpoint": "unused"}
    monkeypatch.setattr(oidc_endpoints, "userinfo", lambda *_: {"sub": "kari"} | in_userinfo)
    claims = verified(in_token)
    profile = {name: claims[name] for name in claims.keys() - {"iss", "aud", "sub", "iat", "exp"}}
    assert profile == in_token | added


@pytest.mark.parametrize(
    ("description", "access_token"), [({}, ACCESS_TOKEN), ({"userinfo_endpoint": "unused"}, "")]
)
def test_userinfo_needs_an_endpoint_and_an_access_token(description, access_token, monkeypatch):
    oidc_client._caches[PROVIDER.issuer].description = description
    monkeypatch.setattr(oidc_endpoints, "userinfo", lambda *_: pytest.fail("requested"))
    assert verified({}, access_token)["sub"] == "kari"


def test_a_key_is_valid_only_for_its_declared_algorithm() -> None:
    oidc_client._caches[PROVIDER.issuer].keys["1"]["alg"] = "ES384"
    with pytest.raises(ProviderDenied):
        verified({})


def test_unknown_keys_are_fetched_at_most_every_ten_seconds(monkeypatch):
    cache = oidc_client._caches[PROVIDER.issuer]
    monkeypatch.setattr(oidc_endpoints, "discover", lambda _: {})
    monkeypatch.setattr(oidc_endpoints, "signing_keys", Mock(side_effect=[{}, cache.keys]))
    cache.keys = {}
    for seconds in (100, 109):
        monkeypatch.setattr(clock, "monotonic", Mock(return_value=seconds))
        with pytest.raises(ProviderDenied):
            verified({})
    monkeypatch.setattr(clock, "monotonic", lambda: 111)
    assert verified({})["sub"] == "kari"
