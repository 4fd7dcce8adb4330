"""Signatures (Standard Webhooks 1.0.0), limits and the retry schedule of webhooks."""

from __future__ import annotations

import base64
import hmac
import secrets
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from http import HTTPStatus

from services.notify.contract.types.webhooks import WebhookFailure

SECRET_BEGINS = "whsec_"  # noqa: S105 - the prefix of a secret, not a secret
TEST = "webhook.test"
MAX_WEBHOOKS = 5
LOGGED_ATTEMPTS = 10
RETRY_SECONDS = (5, 30, 120, 300, 900, 1800, 3600)
"""The wait after each consecutive failure; the last is repeated."""
RETRY_PERIOD = timedelta(days=3)
RETENTION = timedelta(days=35)
LIFETIME = timedelta(days=365)
"""The longest lifetime of an API key, so a webhook never expires before the key that made it."""
EXPIRY_WARNING = timedelta(days=14)
SECRET_OVERLAP = timedelta(hours=24)
SLOW_MILLISECONDS = 2000
"""A receiver that takes longer shares the workers of the failing ones."""
_UNAVAILABLE = frozenset({408, 429, 502, 503, 504})


@dataclass(frozen=True)
class Outcome:
    """The result of one request. `status` is None if there was no HTTP response."""

    status: int | None
    failure: WebhookFailure | None
    milliseconds: int

    @property
    def is_rejection(self) -> bool:
        """Whether the receiver is up but failed, which may be due to this message alone."""
        return self.failure == "http_status" and self.status not in _UNAVAILABLE

    @property
    def is_gone(self) -> bool:
        """Whether the receiver asks for no more deliveries."""
        return self.status == HTTPStatus.GONE


def new_secret() -> str:
    """Generate a 256-bit signing secret in the specification's format."""
    return SECRET_BEGINS + base64.b64encode(secrets.token_bytes(32)).decode()


def signed_headers(
    keys: Sequence[str], message_id: str, at: datetime, body: bytes
) -> dict[str, str]:
    """Return the three `webhook-` headers, with one signature per secret."""
    timestamp = str(int(at.timestamp()))
    signed = f"{message_id}.{timestamp}.".encode() + body
    digests = (
        hmac.digest(base64.b64decode(key.removeprefix(SECRET_BEGINS)), signed, "sha256")
        for key in keys
    )
    return {
        "webhook-id": message_id,
        "webhook-timestamp": timestamp,
        "webhook-signature": " ".join(f"v1,{base64.b64encode(each).decode()}" for each in digests),
    }


def retry_delay(failures: int) -> timedelta:
    """Return the wait after a number of failures, plus up to 10% so that retries spread out."""
    seconds = RETRY_SECONDS[min(failures, len(RETRY_SECONDS)) - 1]
    return timedelta(seconds=seconds * (1 + secrets.randbelow(100) / 1000))
