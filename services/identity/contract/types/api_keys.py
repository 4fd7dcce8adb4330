"""API key types."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages import Message

ApiScope = Literal[
    "cases:read", "cases:write", "documents:read", "documents:write", "firm:read", "webhooks:manage"
]
"""A permission of a firm's API key. Routes that declare no scope reject API keys."""
UtilityScope = Literal[
    "cases:read", "documents:read", "fees:read", "audit:read", "meters:manage", "webhooks:manage"
]
"""A permission of an API key of the utility's own. None allows a change to a case."""
KeyScope = Literal[ApiScope, UtilityScope]

API_KEY_BEGINS = "epk_"
"""Prefix of every API key, so that people and secret scanners can recognise one."""


class ApiKeyView(Message):
    """An API key without its secret. `prefix` is the first characters of the secret."""

    key_id: str
    name: str
    prefix: str
    scopes: list[KeyScope]
    created_at: datetime
    created_by: str
    """The creator's name at the time of creation."""
    expires_at: datetime
    expires_soon: bool
    last_used_at: datetime | None
    """Time of last use, accurate to a minute."""


class ApiKeys(Message):
    """The active API keys of a firm at one utility, or of the utility, newest first."""

    items: list[ApiKeyView]


class NewApiKey(ApiKeyView):
    """A newly created API key. `secret` is returned only this once."""

    secret: str
