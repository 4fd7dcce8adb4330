"""The login check, against `oidc-provider` and responses shaped like Entra ID's."""

from __future__ import annotations

import json

import pytest

from tests.support.servers.oidc import CLIENT_ID, CLIENT_SECRET, oidc_server
from tests.unit.doctor.support import doctor
from tests.unit.sandbox.outside import PortalServer

OPERATOR = "https://operator.vann.example"
REDIRECT_URI = f"{OPERATOR}/logg-inn/tilbyder/svar"
DISCOVERY = "/.well-known/openid-configuration"


@pytest.fixture(scope="module")
def issuer():
    with oidc_server(REDIRECT_URI) as server:
        yield server.issuer


@pytest.fixture(scope="module")
def canned():
    server = PortalServer()
    yield server.portal
    server.close()


@pytest.fixture
def entra(canned):
    """Stub Entra ID's responses and return the issuer."""
    issuer = canned.url.replace("localhost", "127.0.0.1")
    description = {
        "issuer": issuer,
        "authorization_endpoint": f"{issuer}/authorize",
        "token_endpoint": f"{issuer}/token",
        "jwks_uri": f"{issuer}/keys",
        "scopes_supported": ["openid", "profile", "email", "offline_access"],
        "msgraph_host": "graph.example",
    }
    canned.will_answer(DISCOVERY, json.dumps(description))
    canned.will_answer("/keys", json.dumps({"keys": [{"kty": "RSA", "use": "sig", "kid": "1"}]}))
    canned.will_answer("/token", json.dumps({"access_token": "unused"}))
    return issuer


def check(at, /, settings=None, **changes):
    provider = {
        "utility": "nordvik",
        "name": "Nordvik ID",
        "issuer": at,
        "client_id": CLIENT_ID,
        "roles": {"Vakt": ["duty_officer"]},
    }
    environment = {
        "OPERATOR_URL": OPERATOR,
        "OIDC_PROVIDERS": json.dumps([provider | changes]),
        "OIDC_CLIENT_SECRETS": json.dumps({"nordvik": CLIENT_SECRET}),
    }
    state, advice = doctor("login", environment | (settings or {}))
    assert CLIENT_SECRET not in advice
    return state, advice


def test_check_is_skipped_without_a_provider():
    assert doctor("login", {})[0] == "skipped"


def test_a_working_provider_passes_and_the_redirect_uri_is_shown(issuer):
    state, advice = check(issuer)
    assert (state, REDIRECT_URI in advice) == ("ok", True)


@pytest.mark.parametrize(
    ("changes", "state", "named"),
    [
        ({"settings": {"OIDC_CLIENT_SECRETS": '{"nordvik": "x"}'}}, "failed", "(invalid_client)"),
        ({"settings": {"OIDC_CLIENT_SECRETS": "{}"}}, "failed", "secret to OIDC_CLIENT_SECRETS"),
        ({"settings": {"OPERATOR_URL": "https://ny.example"}}, "failed", "correct OPERATOR_URL"),
        ({"client_id": "another"}, "failed", "OIDC_PROVIDERS.client_id"),
        ({"issuer": "http://127.0.0.1:1"}, "failed", "Check OIDC_PROVIDERS.issuer"),
        ({"roles": {}}, "failed", "OIDC_PROVIDERS.roles"),
        ({"scopes": "email offline_access"}, "failed", "Add openid"),
        ({"scopes": "openid email"}, "warning", "offline_access is not requested"),
        ({"scopes": "openid offline_access grupper"}, "warning", "scopes grupper"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_misconfiguration_is_named(issuer, changes, state, named):
    found, advice = check(issuer, **changes)
    assert found == state
    assert named in advice


def test_entra_passes_with_app_roles(entra, canned):
    state, advice = check(entra)
    assert (state, "xms_edov" in advice) == ("ok", True)
    assert canned.at("/token")[-1]["grant_type"] == "client_credentials"


def test_entras_traps_are_named(entra):
    state, advice = check(
        entra, roles_claim="groups", scopes="openid email", prompt="consent", verified_email=False
    )
    assert state == "failed"
    for named in ("200 groups", "such as Vakt", "offline_access", ".prompt", ".verified_email"):
        assert named in advice


@pytest.mark.parametrize(
    ("path", "status", "body", "named"),
    [
        ("/token", 401, {"error": "invalid_client", "error_codes": [7000222]}, "AADSTS7000222"),
        ("/keys", 200, {"keys": [{"kty": "RSA", "use": "enc"}]}, "no usable signing key"),
        (DISCOVERY, 200, {"issuer": "https://login.example/{tenantid}/v2.0"}, "{tenantid}"),
    ],
    ids=["expired-secret", "no-key", "common-endpoint"],
)
def test_a_fault_in_entras_responses_is_named(entra, canned, *, path, status, body, named):
    canned.will_answer(path, (status, json.dumps(body)))
    state, advice = check(entra)
    assert state == "failed"
    assert named in advice
