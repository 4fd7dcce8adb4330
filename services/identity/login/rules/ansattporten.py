"""A utility's client at Ansattporten, and the claims that Digdir documents for it."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import datetime
from typing import Any, Literal

from pydantic import BaseModel, ConfigDict, Field, SecretStr, ValidationError

from services.identity.login.rules.oidc import ATTEMPT, Issuer

ALTINN_RESOURCE = "ansattporten:altinn:resource"
"""The `authorization_details` type (RFC 9396) for representing an organisation."""
ORGNR_PREFIX = "0192:"
"""The ISO 6523 code of Norwegian organisation numbers."""


class Ansattporten(BaseModel):
    """Configuration of a utility's client at Ansattporten."""

    model_config = ConfigDict(frozen=True, extra="forbid", hide_input_in_errors=True)

    utility: str
    """Code of the utility whose contractor portal offers Ansattporten."""
    issuer: Issuer = "https://ansattporten.no"
    """Issuer URL. Digdir's test environment is `https://test.ansattporten.no`."""
    client_id: str
    """The client id from Samarbeidsportalen."""
    client_secret: SecretStr
    """The client's secret, sent with `client_secret_basic`."""
    acr: Literal["substantial", "high"] = "substantial"
    """The lowest accepted level of assurance. `high` excludes MinID."""
    resource: str = Field(default="", pattern=r"^(urn:altinn:resource:\S+)?$")
    """An Altinn 3 resource, as `urn:altinn:resource:ID`. If set, the user chooses a firm in which
    they have access to it, and must also be a user of that firm in the portal.
    """
    actions: str = ""
    """Comma-separated actions on the resource; required if it has an access list."""

    def representation_request(self) -> dict[str, str]:
        """Return the parameter that makes the user choose a firm; empty without a resource."""
        if not self.resource:
            return {}
        detail = {
            "type": ALTINN_RESOURCE,
            "resource": self.resource,
            "representation_is_required": True,
            **({"actions": self.actions} if self.actions else {}),
        }
        return {"authorization_details": json.dumps([detail])}

    def accepts(self, claims: Mapping[str, Any], at: datetime) -> bool:
        """Return whether the user authenticated during this login, at a sufficient level.

        The browser can alter the request's `acr_values` and `prompt`, so both are checked here.
        """
        authenticated = claims.get("auth_time")
        return (
            claims.get("acr") in (self.acr, "high")
            and isinstance(authenticated, int | float)
            and at.timestamp() - authenticated <= ATTEMPT.total_seconds()
        )

    def represented(self, claims: Mapping[str, Any]) -> frozenset[str]:
        """Return the organisation numbers that the user chose to represent for the resource."""
        try:
            details = _Claims.model_validate(claims).authorization_details
        except ValidationError:
            return frozenset()
        actions = {action.strip() for action in self.actions.split(",")} - {""}
        return frozenset(
            party.orgno.id.removeprefix(ORGNR_PREFIX)
            for detail in details
            if (detail.type, detail.resource) == (ALTINN_RESOURCE, self.resource)
            for party in detail.authorized_parties
            if party.orgno.id.startswith(ORGNR_PREFIX) and (not actions or actions & party.actions)
        )


class _Identifier(BaseModel):
    id: str = Field(alias="ID")


class _Party(BaseModel):
    orgno: _Identifier
    actions: frozenset[str] = frozenset()


class _Detail(BaseModel):
    type: str
    resource: str = ""
    authorized_parties: list[_Party] = []


class _Claims(BaseModel):
    authorization_details: list[_Detail] = []
