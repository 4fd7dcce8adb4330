"""Webhooks and their delivery log."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages import Message

PauseReason = Literal["by_owner", "failing", "gone", "key_revoked", "expired"]
WebhookDeliveryState = Literal["pending", "delivered", "failed"]
WebhookFailure = Literal[
    "http_status",
    "target_not_allowed",
    "name_not_found",
    "connection_failed",
    "tls_failed",
    "timeout",
    "bad_response",
    "secret_unreadable",
]


class WebhookView(Message):
    """A webhook without its secret."""

    webhook_id: str
    name: str
    url: str
    types: list[str]
    """The types of change that are sent; empty for all."""
    paused: PauseReason | None
    """Why nothing is sent. Changes are still queued for a paused webhook."""
    failing_since: datetime | None
    pending: int
    """The number of deliveries that are waiting."""
    created_at: datetime
    expires_at: datetime | None = None
    """When the webhook is paused unless it is renewed by resuming it; None for never."""


class WebhookWithSecret(WebhookView):
    """A webhook and its new signing secret, which is returned only this once."""

    secret: str


class Webhooks(Message):
    """The webhooks of a firm at one utility, or of the utility, newest first."""

    items: list[WebhookView]


class WebhookAttempt(Message):
    """One request to the receiver. Nothing but the status of the response is stored."""

    at: datetime
    status: int | None
    failure: WebhookFailure | None
    milliseconds: int


class WebhookDeliveryView(Message):
    """One message to one webhook."""

    delivery_id: str
    """The value of the `webhook-id` header."""
    type: str
    case_id: str | None
    case_number: str | None
    state: WebhookDeliveryState
    created_at: datetime
    attempt_count: int
    attempts: list[WebhookAttempt]
    """The last ten attempts, oldest first."""
    next_attempt_at: datetime | None


class WebhookDeliveries(Message):
    """A page of a webhook's delivery log, newest first."""

    items: list[WebhookDeliveryView]
    next: str | None


class WebhookReplay(Message):
    """The number of deliveries that were queued again."""

    queued: int
