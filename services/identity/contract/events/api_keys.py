"""API key events."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.chassis.messages import Event


class ApiKeyEvent(Event):
    aggregate_kind: ClassVar[str] = "api_key"
    aggregate_field: ClassVar[str] = "key_id"

    key_id: str
    firm_id: str
    """Empty for a key of the utility's own."""
    name: str
    """The name that its owner gave the key."""


class ApiKeyCreated(ApiKeyEvent):
    """An API key was created. Its owner is notified so that it can detect misuse."""

    created_by: str
    scopes: list[str]
    expires_at: datetime


class ApiKeyExpiring(ApiKeyEvent):
    """An API key expires within two weeks."""

    expires_at: datetime


class ApiKeyRevoked(ApiKeyEvent):
    """An administrator revoked an API key.

    This event is only audited; services reject the key's tokens on the accompanying
    `session_ended.v1`.
    """

    audit_only: ClassVar[bool] = True


class ApiKeyUsed(ApiKeyEvent):
    """An API key was used for the first time that day, or from a new IP address.

    Changes made with the key are audited separately.
    """

    audit_only: ClassVar[bool] = True
    address: str
