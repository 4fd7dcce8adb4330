"""Tables for the delivery queue, its attempts and callbacks, and account faults."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.delivery.rules.account_faults import Account
from services.notify.delivery.rules.delivery import Channel, State, Urgency
from services.notify.directory.base import Base


class Delivery(Base):
    """One message to one recipient over one channel; also the archive of sent messages.

    `execute_after` is the time of the next action: the send, the end of the lease while sending, or
    the callback timeout once sent. It is NULL when nothing remains to be done. `sealed` holds the
    encrypted secret until it is sent or expires; `values` never contains it.
    """

    __tablename__ = "delivery"
    __table_args__ = (
        Index(
            "ix_delivery_due",
            "urgency",
            "execute_after",
            postgresql_where=text("execute_after IS NOT NULL"),
        ),
        Index("ix_delivery_list", "utility", "id"),
        Index("ix_delivery_recipient", "recipient", "created_at"),
        Index("ix_delivery_cause_prefix", "cause", postgresql_ops={"cause": "text_pattern_ops"}),
        Index("ix_delivery_subject", "subject", postgresql_where=text("subject IS NOT NULL")),
        Index(
            "ix_delivery_failed",
            "case_id",
            postgresql_where=text("state = 'failed' AND case_id IS NOT NULL"),
        ),
        Index(
            "ix_delivery_unmended",
            "utility",
            "id",
            postgresql_where=text("state = 'failed' AND resent_at IS NULL"),
        ),
        Index("ix_delivery_case_id", "case_id", postgresql_where=text("case_id IS NOT NULL")),
        Index("ix_delivery_slot", "slot_at", postgresql_where=text("slot_at IS NOT NULL")),
        Index("ix_delivery_person_id", "person_id", postgresql_where=text("person_id IS NOT NULL")),
    )

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    dedup_key: Mapped[str] = mapped_column(unique=True)
    cause: Mapped[str]
    """The message key and the event that caused it, used to deduplicate notifications."""
    utility: Mapped[str]
    channel: Mapped[Channel] = mapped_column(Text)
    message: Mapped[str]
    urgency: Mapped[Urgency] = mapped_column(Text)
    person_id: Mapped[str | None]
    recipient: Mapped[str]
    capacity: Mapped[dict[str, Any] | None]
    """The `Capacity` that the recipient must hold at send time; NULL for a fixed address."""
    holder_revision: Mapped[int | None]
    """While the person or firm has this revision, the capacity need not be resolved again."""
    language: Mapped[str]
    values: Mapped[dict[str, Any]]
    sealed: Mapped[str | None]
    subject: Mapped[str | None]
    """The reference of the incident that a page is about; decides whether it is still needed."""
    case_id: Mapped[str | None]
    """The related case, on which staff see failed deliveries."""
    resent_at: Mapped[datetime | None]
    """When staff resent this failed delivery as a new one."""
    while_case: Mapped[str | None]
    while_status: Mapped[str | None]
    """The status that the case `while_case` must still have at send time."""
    state: Mapped[State] = mapped_column(Text)
    attempts: Mapped[int]
    execute_after: Mapped[datetime | None]
    slot_at: Mapped[datetime | None]
    """The send time that the rate limit of non-urgent SMS has reserved."""
    expires_at: Mapped[datetime | None]
    provider_id: Mapped[str | None]
    problem: Mapped[str | None]
    trace: Mapped[str]
    traceparent: Mapped[str | None]
    """The W3C trace context that each attempt continues; NULL if tracing is off."""
    created_at: Mapped[datetime]
    updated_at: Mapped[datetime]
    sent_at: Mapped[datetime | None]


class Attempt(Base):
    """One attempt to submit a delivery to a provider. `outcome` is NULL until it is known."""

    __tablename__ = "attempt"
    __table_args__ = (
        Index(
            "uq_attempt_provider_id",
            "provider_id",
            unique=True,
            postgresql_where=text("provider_id IS NOT NULL"),
        ),
    )

    delivery_id: Mapped[str] = mapped_column(primary_key=True)
    number: Mapped[int] = mapped_column(primary_key=True)
    started_at: Mapped[datetime]
    ended_at: Mapped[datetime | None]
    outcome: Mapped[str | None]
    provider_id: Mapped[str | None]
    problem: Mapped[str | None]


class EarlyCallback(Base):
    """A callback that arrived before the provider's response; applied when the response is
    stored.
    """

    __tablename__ = "early_callback"

    provider_id: Mapped[str] = mapped_column(primary_key=True)
    state: Mapped[State] = mapped_column(Text)
    error: Mapped[str]
    at: Mapped[datetime]


class RejectedAccount(Base):
    """A provider account that is currently rejected. For a channel, the row pauses its queue."""

    __tablename__ = "account_fault"

    account: Mapped[Account] = mapped_column(Text, primary_key=True)
    setting: Mapped[str]
    """The environment variable to check."""
    problem: Mapped[str]
    since: Mapped[datetime]
    tried_at: Mapped[datetime]
    probe_at: Mapped[datetime]


class SmsBlock(Base):
    """Whether a phone has blocked our SMS with `STOP`. The utilities share the sending number."""

    __tablename__ = "sms_block"

    phone: Mapped[str] = mapped_column(primary_key=True)
    blocked: Mapped[bool]
    since: Mapped[datetime]
