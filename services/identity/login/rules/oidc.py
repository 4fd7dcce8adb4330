"""Configuration of a utility's SSO provider (OpenID Connect) and its claim-to-role mapping."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Annotated, Any, Literal

from pydantic import AfterValidator, BaseModel, ConfigDict

from services.identity.contract.errors import ProviderDenied
from services.identity.contract.types.enums import StaffRole

ATTEMPT = timedelta(minutes=10)
"""Time allowed between the redirect to the SSO provider and its callback."""
RECHECK_INTERVAL = timedelta(minutes=5)
"""Interval at which the provider is asked whether a logged-in user still has access."""
LOGGED_OUT_RECHECK_INTERVAL = timedelta(hours=1)
"""The interval for other staff, who may be on call. It is longer than the default idle timeout of
a Keycloak session, so that the check does not prolong one.
"""
OFFLINE = "offline_access"
"""The scope that requests a refresh token (OpenID Connect Core, 11)."""


def _validate_issuer(issuer: str) -> str:
    if not issuer.startswith(("https://", "http://127.0.0.1:")):
        raise ValueError("the issuer must be an HTTPS URL")
    return issuer.rstrip("/")


Issuer = Annotated[str, AfterValidator(_validate_issuer)]


class LoginProvider(BaseModel):
    """Configuration of an SSO provider. The client secret is a separate setting."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    utility: str
    """Code of the utility whose staff use this provider."""
    name: str
    """Shown on the button: "Logg inn med {name}"."""
    issuer: Issuer
    """Issuer URL (HTTPS), which serves `/.well-known/openid-configuration`."""
    client_id: str
    """The portal's client id at the provider."""
    scopes: str = "openid profile email offline_access"
    """Space-separated scopes to request. `offline_access` is left out if the provider does not
    offer it.
    """
    prompt: Literal["", "consent", "login", "select_account"] = ""
    """The `prompt` parameter of a login. Some providers issue a refresh token only with `consent`.
    Do not use `consent` with Entra ID.
    """
    roles_claim: str = "roles"
    """Name of the claim that lists the user's groups or roles."""
    roles: dict[str, tuple[StaffRole, ...]] = {}
    """Maps each value of that claim to a list of portal roles."""
    required_role: str = ""
    """A value that the roles claim must contain; empty means no such requirement."""
    trusted_amr: frozenset[str] = frozenset()
    """`amr` values (RFC 8176) that replace the portal's own second factor."""
    trusted_acr: frozenset[str] = frozenset()
    """`acr` values that replace the portal's own second factor."""
    verified_email: bool = True
    """If false, e-mail addresses are accepted without `email_verified` or `xms_edov`."""

    def scopes_at(self, description: Mapping[str, Any]) -> list[str]:
        """Return the scopes to request from a provider with that discovery document."""
        offered = description.get("scopes_supported") or [OFFLINE]
        return [scope for scope in self.scopes.split() if scope != OFFLINE or OFFLINE in offered]

    def lists_roles(self, claims: Mapping[str, Any]) -> bool:
        """Return whether the roles claim is present as a list.

        An absent claim proves nothing: providers omit it for a user without roles, but also when a
        mapper or scope is missing, and Entra ID does so above 200 groups.
        """
        return isinstance(claims.get(self.roles_claim), list)

    def has_overage(self, claims: Mapping[str, Any]) -> bool:
        """Return whether the provider replaced an oversized roles claim with a link."""
        names = claims.get("_claim_names")
        return isinstance(names, dict) and self.roles_claim in names

    def roles_of(self, claims: Mapping[str, Any]) -> list[StaffRole]:
        """Map the claims to sorted staff roles. Raises ProviderDenied if they grant none."""
        held = claims.get(self.roles_claim)
        texts = (
            {text for text in held if isinstance(text, str)} if isinstance(held, list) else set()
        )
        roles = {role for text in texts for role in self.roles.get(text, ())}
        if not roles or (self.required_role and self.required_role not in texts):
            raise ProviderDenied
        return sorted(roles)

    def email_of(self, claims: Mapping[str, Any]) -> str:
        """Return the verified e-mail address. Raises ProviderDenied when there is none."""
        email = claims.get("email")
        # Entra ID has no `email_verified`; its `xms_edov` says that the domain's owner is verified.
        verified = claims.get("email_verified", claims.get("xms_edov"))
        proven = verified is True or not self.verified_email
        if not isinstance(email, str) or "@" not in email or not proven:
            raise ProviderDenied
        return email

    def proved_twice(self, claims: Mapping[str, Any]) -> bool:
        """Return whether the claims show a trusted second factor (`amr` or `acr`)."""
        return (
            bool(_strings(claims.get("amr")) & self.trusted_amr)
            or claims.get("acr") in self.trusted_acr
        )


def _strings(claim: Any) -> frozenset[str]:
    """Return the strings in a list claim, or an empty set if the claim is not a list."""
    held = claim if isinstance(claim, list) else ()
    return frozenset(text for text in held if isinstance(text, str))
