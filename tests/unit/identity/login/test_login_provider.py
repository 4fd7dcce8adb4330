"""SSO provider configuration: mapping claims to roles, and which claims are trusted."""

from __future__ import annotations

from typing import Any

import pytest
from pydantic import ValidationError

from services.identity.contract.errors import ProviderDenied
from services.identity.login.rules.oidc import LoginProvider
from services.identity.login.rules.oidc_errors import TokenError

GIVEN: dict[str, Any] = {
    "utility": "fjordby",
    "name": "Fjordby ID",
    "issuer": "https://login.vann.example",
    "client_id": "portal",
    "roles_claim": "groups",
    "roles": {"sak": ("caseworker",), "leder": ("approver", "caseworker")},
    "trusted_amr": {"mfa"},
    "trusted_acr": {"level4"},
}


def provider(**changes: Any) -> LoginProvider:
    """Return a provider configuration with these overrides."""
    return LoginProvider(**{**GIVEN, **changes})


def test_claim_values_map_to_roles_without_duplicates() -> None:
    claims = {"groups": ["leder", "sak", "kantine"]}
    assert provider().roles_of(claims) == ["approver", "caseworker"]


@pytest.mark.parametrize(
    "claims",
    [{}, {"groups": []}, {"groups": ["kantine"]}, {"groups": "sak"}, {"groups": [["sak"], 1]}],
)
def test_claims_without_a_role_are_denied(claims: dict[str, Any]) -> None:
    with pytest.raises(ProviderDenied):
        provider().roles_of(claims)


def test_required_role_is_enforced_regardless_of_other_roles() -> None:
    strict = provider(required_role="ansatt")
    assert strict.roles_of({"groups": ["ansatt", "sak"]}) == ["caseworker"]
    with pytest.raises(ProviderDenied):
        strict.roles_of({"groups": ["sak", "leder"]})


@pytest.mark.parametrize(
    ("claims", "twice"),
    [
        ({"amr": ["pwd", "mfa"]}, True),
        ({"acr": "level4"}, True),
        ({"amr": ["pwd"]}, False),
        ({"amr": "mfa"}, False),
        ({"acr": "level3", "amr": []}, False),
        ({}, False),
    ],
)
def test_a_second_factor_counts_only_when_it_is_a_trusted_one(
    claims: dict[str, Any], *, twice: bool
) -> None:
    assert provider().proved_twice(claims) is twice
    assert provider(trusted_amr=set(), trusted_acr=set()).proved_twice(claims) is False


@pytest.mark.parametrize(
    "claims",
    [
        {},
        {"email": "a@vann.example"},
        {"email": "a@vann.example", "email_verified": False},
        {"email": "a@vann.example", "email_verified": "true"},
        {"email": "a@vann.example", "xms_edov": False},
        {"email": "a@vann.example", "email_verified": False, "xms_edov": True},
        {"email": "no address", "email_verified": True},
        {"email": ["a@vann.example"], "email_verified": True},
    ],
)
def test_an_address_counts_only_when_it_is_said_to_be_verified(claims: dict[str, Any]) -> None:
    with pytest.raises(ProviderDenied):
        provider().email_of(claims)


def test_email_verification_can_be_waived_by_configuration() -> None:
    trusting = provider(verified_email=False)
    assert trusting.email_of({"email": "a@vann.example"}) == "a@vann.example"


@pytest.mark.parametrize("issuer", ["http://login.vann.example", "login.vann.example", ""])
def test_an_issuer_is_reached_over_tls(issuer: str) -> None:
    with pytest.raises(ValidationError):
        provider(issuer=issuer)


def test_entra_verifies_an_address_with_xms_edov() -> None:
    assert provider().email_of({"email": "a@vann.example", "xms_edov": True}) == "a@vann.example"


def test_offline_access_is_requested_unless_the_provider_does_not_offer_it() -> None:
    assert "offline_access" in provider().scopes_at({})
    assert provider().scopes_at({"scopes_supported": ["openid"]}) == ["openid", "profile", "email"]


@pytest.mark.parametrize(
    ("response", "cause"),
    [
        ({"error": "invalid_grant", "error_description": "Session not active"}, "expired"),
        ({"error": "invalid_grant", "error_description": "Token is not active"}, "expired"),
        ({"error": "invalid_grant", "error_description": "User disabled"}, "removed"),
        ({"error": "invalid_client", "error_description": "User disabled"}, "secret"),
        ({"error": "invalid_grant", "error_codes": [700082]}, "expired"),
        ({"error": "invalid_grant", "error_codes": [50173]}, "expired"),
        ({"error": "invalid_grant", "error_codes": [70043]}, "expired"),
        ({"error": "invalid_grant", "error_codes": "50057"}, "expired"),
        ({"error": "interaction_required", "error_codes": [50076]}, "expired"),
        ({"error": "invalid_grant", "error_codes": [50057]}, "removed"),
        ({"error": "interaction_required", "error_codes": [50105]}, "removed"),
        ({"error": "invalid_grant", "error_codes": [65001]}, "consent"),
        ({"error": "invalid_client", "error_codes": [7000222]}, "secret"),
        ({"error": "unauthorized_client", "error_codes": [700016]}, "client"),
        ({"error": "invalid_scope"}, "scopes"),
        ({"error": "temporarily_unavailable"}, "outage"),
    ],
)
def test_token_errors_are_classified(response: dict[str, Any], cause: str) -> None:
    assert TokenError(response).cause == cause


def test_only_a_link_for_the_roles_claim_is_an_overage() -> None:
    assert provider().has_overage({"_claim_names": {"groups": "src1"}})
    assert not provider().has_overage({"_claim_names": {"address": "src1"}})
