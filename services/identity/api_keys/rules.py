"""Limits, intervals and roles of API keys."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import timedelta

from services.identity.contract.errors import TooManyApiKeys
from services.identity.contract.types.enums import FirmRole

MAX_KEYS = 20
"""Maximum number of active API keys per firm and utility, and of a utility's own."""
EXPIRY_WARNING = timedelta(days=14)
LAST_USED_INTERVAL = timedelta(minutes=1)
"""Minimum interval between updates of a key's last-used time."""
AUDIT_INTERVAL = timedelta(days=1)
"""Minimum interval between audit log entries for a key used from the same IP address."""
WEBHOOK_MANAGER = "webhook_manager"
UTILITY_KEY_ROLES = {
    "cases:read": "case_reader",
    "documents:read": "document_reader",
    "audit:read": "audit_reader",
    "meters:manage": "meter_manager",
    "fees:read": "fee_reader",
    "webhooks:manage": WEBHOOK_MANAGER,
}
"""The role that each scope gives a utility's key. No person can hold these, and no key holds a
staff role, so the services refuse other operations even if the gateway were to let a key through.
"""


def ensure_below_key_limit(active: int) -> None:
    """Raise TooManyApiKeys if the owner already has the maximum number of active keys."""
    if active >= MAX_KEYS:
        raise TooManyApiKeys(most=MAX_KEYS)


def role_of(scopes: Iterable[str]) -> FirmRole:
    """Return an API key's role: applicant if it has a write scope, otherwise reader."""
    return "applicant" if any(scope.endswith(":write") for scope in scopes) else "reader"


def roles_of_firm_key(scopes: Collection[str]) -> frozenset[str]:
    return frozenset({role_of(scopes), *([WEBHOOK_MANAGER] if "webhooks:manage" in scopes else [])})


def roles_of_utility_key(scopes: Iterable[str]) -> frozenset[str]:
    return frozenset(UTILITY_KEY_ROLES[scope] for scope in scopes)
