"""Limits, intervals and roles of API keys."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta

from services.chassis.messages import Actor, RoleMissing
from services.identity.contract.errors import TooManyApiKeys
from services.identity.contract.types.enums import FirmRole

MAX_KEYS = 20
"""Maximum number of active API keys per firm and utility."""
EXPIRY_WARNING = timedelta(days=14)
LAST_USED_INTERVAL = timedelta(minutes=1)
"""Minimum interval between updates of a key's last-used time."""
AUDIT_INTERVAL = timedelta(days=1)
"""Minimum interval between audit log entries for a key used from the same IP address."""


def ensure_may_manage_keys(actor: Actor) -> None:
    """Raise RoleMissing unless the actor is a firm administrator, who alone may manage API keys."""
    if not actor.has("firm_admin"):
        raise RoleMissing


def ensure_below_key_limit(active: int) -> None:
    """Raise TooManyApiKeys if the firm already has the maximum number of active keys."""
    if active >= MAX_KEYS:
        raise TooManyApiKeys(most=MAX_KEYS)


def role_of(scopes: Iterable[str]) -> FirmRole:
    """Return an API key's role: applicant if it has a write scope, otherwise reader."""
    return "applicant" if any(scope.endswith(":write") for scope in scopes) else "reader"
