"""Classify the errors of an SSO provider's token endpoint (RFC 6749, 5.2).

`invalid_grant` does not imply that a person was removed: Keycloak and Entra ID also return it when
their own session has ended. Only Entra ID's `error_codes` and Keycloak's description
"User disabled" (from its `TokenManager`) distinguish the two. The vendors may change these, so
anything unknown counts as an expired sign-on, which never removes a role.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal

Cause = Literal["expired", "removed", "consent", "secret", "client", "scopes", "outage"]

_BY_NUMBER: dict[int, Cause] = {
    50034: "removed",  # the account is not in the directory
    50057: "removed",  # the account is disabled
    50105: "removed",  # the user is not assigned to the application
    500341: "removed",  # the account was deleted
    65001: "consent",
    700016: "client",  # the application is not in the directory
    7000112: "client",  # the application is disabled
    7000215: "secret",
    7000222: "secret",  # the secret has expired
}
_BY_ERROR: dict[str, Cause] = {
    "invalid_grant": "expired",
    "invalid_request": "expired",  # a malformed code; anyone can send one, so it raises no alarm
    "access_denied": "expired",
    "interaction_required": "expired",
    "login_required": "expired",
    "consent_required": "consent",
    "invalid_client": "secret",
    "unauthorized_client": "client",
    "unsupported_grant_type": "client",
    "invalid_scope": "scopes",
    "not_allowed": "scopes",  # Keycloak: the user or client may not have offline tokens
}


class TokenError(Exception):
    """An error response of the token endpoint. The description may be personal and is dropped."""

    def __init__(self, response: Mapping[str, Any]) -> None:
        self.error = str(response["error"])[:100]
        self._is_disabled = response.get("error_description") == "User disabled"
        listed = response.get("error_codes")
        self.numbers = [n for n in listed if isinstance(n, int)] if isinstance(listed, list) else []
        super().__init__(" ".join([self.error, *(f"AADSTS{number}" for number in self.numbers)]))

    @property
    def cause(self) -> Cause:
        """The cause of the error, from the vendor's details or else the OAuth error code."""
        if self.error == "invalid_grant" and self._is_disabled:
            return "removed"
        known = (_BY_NUMBER[number] for number in self.numbers if number in _BY_NUMBER)
        return next(known, _BY_ERROR.get(self.error, "outage"))
