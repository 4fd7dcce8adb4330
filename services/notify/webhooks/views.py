"""Views of webhooks and deliveries."""

from __future__ import annotations

from sqlalchemy.orm import Session

from services.chassis import clock
from services.notify.contract.types.webhooks import WebhookDeliveryView, WebhookView
from services.notify.webhooks import store
from services.notify.webhooks.model import Webhook, WebhookDelivery


def webhook_view(session: Session, webhook: Webhook) -> WebhookView:
    """Build the view of a webhook, which omits the secret."""
    has_expired = webhook.expires_at is not None and webhook.expires_at <= clock.now()
    return WebhookView(
        webhook_id=webhook.webhook_id,
        name=webhook.name,
        url=webhook.url,
        types=webhook.types,
        paused="expired" if webhook.paused and has_expired else webhook.paused,
        failing_since=webhook.failing_since,
        pending=store.count_pending(session, webhook.webhook_id),
        created_at=webhook.created_at,
        expires_at=webhook.expires_at,
    )


def delivery_view(webhook: Webhook, delivery: WebhookDelivery) -> WebhookDeliveryView:
    """Build an entry of the delivery log."""
    data = delivery.payload["data"]
    is_scheduled = delivery.state == "pending" and webhook.paused is None
    return WebhookDeliveryView(
        delivery_id=delivery.delivery_id,
        type=delivery.payload["type"],
        case_id=data.get("case_id"),
        case_number=data.get("case_number"),
        state=delivery.state,
        created_at=delivery.created_at,
        attempt_count=delivery.attempt_count,
        attempts=delivery.attempts,
        next_attempt_at=max(delivery.next_at, webhook.next_at) if is_scheduled else None,
    )
