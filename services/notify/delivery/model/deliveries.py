"""Messages on their way, and what was sent."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Index, Text, text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import SortedId
from services.notify.delivery.rules.account_faults import Account
from services.notify.directory.base import Base
from services.notify.domain.delivery import Channel, State, Urgency


class Delivery(Base):
    """One message to one recipient over one channel; also the archive of what was sent.

    `execute_after` is when something is to be done: send, or, while sending, when the lease ends,
    or, when sent, when a missing callback is acted on; NULL when there is nothing to do. `sealed`
    is the secret until it is sent or worthless; `values` never hold it.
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
        Index("ix_delivery_person_id", "person_id", postgresql_where=text("person_id IS NOT NULL")),
    )

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    dedup_key: Mapped[str] = mapped_column(unique=True)
    cause: Mapped[str]
    """The news it brings; news that was told once is not told again."""
    utility: Mapped[str]
    channel: Mapped[Channel] = mapped_column(Text)
    message: Mapped[str]
    urgency: Mapped[Urgency] = mapped_column(Text)
    person_id: Mapped[str | None]
    recipient: Mapped[str]
    language: Mapped[str]
    values: Mapped[dict[str, Any]]
    sealed: Mapped[str | None]
    subject: Mapped[str | None]
    """What it is about, where that decides whether it is still wanted (an incident)."""
    case_id: Mapped[str | None]
    """The case it tells of, where staff see when it did not arrive."""
    resent_at: Mapped[datetime | None]
    """When staff sent one that failed again, as another delivery."""
    while_case: Mapped[str | None]
    while_status: Mapped[str | None]
    """Wanted only while that case has that status; asked just before sending."""
    state: Mapped[State] = mapped_column(Text)
    attempts: Mapped[int]
    execute_after: Mapped[datetime | None]
    expires_at: Mapped[datetime | None]
    provider_id: Mapped[str | None]
    problem: Mapped[str | None]
    trace: Mapped[str]
    created_at: Mapped[datetime]
    updated_at: Mapped[datetime]
    sent_at: Mapped[datetime | None]


class Attempt(Base):
    """One try to hand a delivery to a provider; `outcome` is NULL while nobody knows."""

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
    """A callback that overtook the provider's answer; applied when the answer is written."""

    __tablename__ = "early_callback"

    provider_id: Mapped[str] = mapped_column(primary_key=True)
    state: Mapped[State] = mapped_column(Text)
    error: Mapped[str]
    at: Mapped[datetime]


class RejectedAccount(Base):
    """A provider rejects this account. For a channel, the row pauses its queue."""

    __tablename__ = "account_fault"

    account: Mapped[Account] = mapped_column(Text, primary_key=True)
    setting: Mapped[str]
    """The environment variable to check."""
    problem: Mapped[str]
    since: Mapped[datetime]
    tried_at: Mapped[datetime]
    probe_at: Mapped[datetime]
