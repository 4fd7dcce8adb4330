"""The documented OpenID Connect settings load, and admit a user with that provider's claims."""

from __future__ import annotations

import re

import pytest

from deploy.local.paths import ROOT
from services.identity.settings import IdentitySettings

EXAMPLE = re.compile(r"OIDC_PROVIDERS=(\[\{.+)\n(?:# )?OIDC_CLIENT_SECRETS=(.+)")
ENTRA = {"email": "kari@vann.example", "xms_edov": True, "roles": ["Vakt"], "amr": ["pwd", "mfa"]}
KEYCLOAK = {"email": "kari@vann.example", "email_verified": True, "roles": ["vakt"], "acr": "1"}


@pytest.mark.parametrize(
    ("page", "number", "claims"),
    [
        ("docs/providers/login.md", 0, ENTRA),
        ("docs/providers/login.md", 1, KEYCLOAK),
        ("deploy/images/site.example", 0, ENTRA),
    ],
)
def test_an_example_admits_a_duty_officer(
    page: str, number: int, claims: dict[str, object], monkeypatch: pytest.MonkeyPatch
) -> None:
    providers, secrets = EXAMPLE.findall((ROOT / page).read_text())[number]
    monkeypatch.setenv("OIDC_PROVIDERS", providers)
    monkeypatch.setenv("OIDC_CLIENT_SECRETS", secrets)
    settings = IdentitySettings()
    [provider] = settings.oidc_providers
    assert provider.utility in settings.oidc_client_secrets
    assert "offline_access" in provider.scopes.split()
    assert provider.email_of(claims) == "kari@vann.example"
    assert provider.roles_of(claims) == ["duty_officer"]
    assert provider.proved_twice(claims) is (claims is ENTRA)
