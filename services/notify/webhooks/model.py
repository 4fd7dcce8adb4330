"""Tables of webhooks and their deliveries."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import BigInteger, ForeignKey, Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.notify.contract.types.webhooks import PauseReason, WebhookDeliveryState
from services.notify.directory.base import Base


class Webhook(Base):
    """A URL to which a firm's or the utility's changes are sent, one request at a time."""

    __tablename__ = "webhook"
    __table_args__ = (Index("ix_webhook_owner", "utility", "firm_id"),)

    webhook_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    firm_id: Mapped[str]
    """Empty for a webhook of the utility's own."""
    name: Mapped[str]
    url: Mapped[str]
    types: Mapped[list[Any]]
    sealed_secret: Mapped[str]
    sealed_previous: Mapped[str | None]
    rotated_at: Mapped[datetime | None]
    key_id: Mapped[str | None]
    """The API key that created or last resumed the webhook; revoking the key pauses it."""
    created_at: Mapped[datetime]
    expires_at: Mapped[datetime | None]
    """None for a webhook from a release without expiry."""
    warned_at: Mapped[datetime | None]
    paused: Mapped[PauseReason | None] = mapped_column(Text)
    failures: Mapped[int]
    failing_since: Mapped[datetime | None]
    slow: Mapped[bool]
    """Whether the last request failed or was slow, which decides the workers that send the next."""
    next_at: Mapped[datetime]
    leased_until: Mapped[datetime | None]


class WebhookDelivery(Base):
    """A message for one webhook, with its latest attempts."""

    __tablename__ = "webhook_delivery"
    __table_args__ = (
        Index("uq_webhook_delivery_change", "webhook_id", "change_id", unique=True),
        Index("ix_webhook_delivery_log", "webhook_id", "created_at", "sequence"),
        Index(
            "ix_webhook_delivery_pending",
            "webhook_id",
            "sequence",
            postgresql_where=text("state = 'pending'"),
        ),
        Index("ix_webhook_delivery_created_at", "created_at"),
    )

    delivery_id: Mapped[str] = mapped_column(primary_key=True)
    webhook_id: Mapped[str] = mapped_column(ForeignKey("webhook.webhook_id", ondelete="CASCADE"))
    change_id: Mapped[str | None]
    sequence: Mapped[int] = mapped_column(BigInteger)
    """The change's position in the owner's feed; 0 for a test, which is sent first."""
    payload: Mapped[dict[str, Any]]
    state: Mapped[WebhookDeliveryState] = mapped_column(Text)
    created_at: Mapped[datetime]
    next_at: Mapped[datetime]
    rejected_since: Mapped[datetime | None]
    attempt_count: Mapped[int]
    attempts: Mapped[list[Any]]
