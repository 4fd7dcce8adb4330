"""The chassis tables: outbox, inbox, idempotency keys, audit log, ended sessions and restores."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import BigInteger, Identity, Index, UniqueConstraint, text
from sqlalchemy.orm import Mapped, mapped_column

from services.chassis.db.base import Base, SortedId


class Outbox(Base):
    """An event committed together with the change it describes, for the relay to publish."""

    __tablename__ = "outbox"
    __table_args__ = (
        Index("ix_outbox_waiting", "sequence", postgresql_where=text("published_at IS NULL")),
        Index(
            "ix_outbox_published",
            "published_at",
            postgresql_where=text("published_at IS NOT NULL"),
        ),
    )

    sequence: Mapped[int] = mapped_column(BigInteger, Identity(), primary_key=True)
    id: Mapped[str] = mapped_column(unique=True)
    type: Mapped[str]
    utility: Mapped[str]
    aggregate: Mapped[str]
    at: Mapped[datetime]
    actor: Mapped[dict[str, Any]]
    trace: Mapped[str]
    data: Mapped[dict[str, Any]]
    published_at: Mapped[datetime | None]
    traceparent: Mapped[str | None]
    """The W3C trace context of the emitting span; NULL if tracing is off."""


class Inbox(Base):
    """A received event and the state of its handling: waiting, handled or parked."""

    __tablename__ = "inbox"
    __table_args__ = (
        Index(
            "ix_inbox_due",
            "next_attempt_at",
            postgresql_where=text("handled_at IS NULL AND parked_at IS NULL"),
        ),
        Index(
            "ix_inbox_order",
            "source",
            "aggregate",
            "sequence",
            postgresql_where=text("handled_at IS NULL AND parked_at IS NULL"),
        ),
        Index("ix_inbox_parked", "parked_at", postgresql_where=text("parked_at IS NOT NULL")),
        Index("ix_inbox_handled", "handled_at", postgresql_where=text("handled_at IS NOT NULL")),
    )

    event_id: Mapped[str] = mapped_column(primary_key=True)
    type: Mapped[str]
    source: Mapped[str]
    aggregate: Mapped[str]
    sequence: Mapped[int] = mapped_column(BigInteger)
    envelope: Mapped[dict[str, Any]]
    received_at: Mapped[datetime]
    attempts: Mapped[int] = mapped_column(default=0)
    next_attempt_at: Mapped[datetime]
    handled_at: Mapped[datetime | None]
    parked_at: Mapped[datetime | None]
    replayed_at: Mapped[datetime | None]
    problem: Mapped[str | None]


class Idempotency(Base):
    """A used idempotency key, with the request's HMAC and the reply, committed with the effect."""

    __tablename__ = "idempotency"
    __table_args__ = (Index("ix_idempotency_at", "at"),)

    scope: Mapped[str] = mapped_column(primary_key=True)
    body: Mapped[str]
    reply: Mapped[dict[str, Any] | None]
    at: Mapped[datetime]


class Audit(Base):
    """An audit log entry, which includes the hash of the previous entry in its chain."""

    __tablename__ = "audit"
    __table_args__ = (
        UniqueConstraint("chain", "position"),
        Index("ix_audit_at", "at"),
        Index(
            "ix_audit_actor",
            text("(actor ->> 'user_id')"),
            "at",
            postgresql_where=text("(actor ->> 'user_id') <> ''"),
        ),
    )

    id: Mapped[str] = mapped_column(primary_key=True)
    chain: Mapped[str]
    position: Mapped[int]
    at: Mapped[datetime]
    utility: Mapped[str]
    actor: Mapped[dict[str, Any]]
    trace: Mapped[str]
    tag: Mapped[str]
    facts: Mapped[dict[str, Any]]
    previous: Mapped[str]
    hash: Mapped[str]


class AuditHead(Base):
    """The last position and hash of one object's audit entries, to detect a deleted last entry."""

    __tablename__ = "audit_head"

    chain: Mapped[str] = mapped_column(primary_key=True)
    position: Mapped[int]
    hash: Mapped[str]


class EndedSession(Base):
    """A login session that has ended; its service tokens are rejected."""

    __tablename__ = "ended_session"
    __table_args__ = (Index("ix_ended_session_at", "at"),)

    session_id: Mapped[str] = mapped_column(primary_key=True)
    at: Mapped[datetime]


class Restore(Base):
    """A restore of a backup. What was stored between `backup_at` and `at` was undone."""

    __tablename__ = "restore"

    id: Mapped[str] = mapped_column(primary_key=True)
    """The same in every service's database."""
    backup_at: Mapped[datetime]
    last_event_at: Mapped[datetime]
    """The time of the newest event in any of the backup's outboxes."""
    at: Mapped[datetime]
    is_complete: Mapped[bool]
    """Whether all that had changed since the backup could be read from the replaced databases."""
    floors: Mapped[dict[str, Any]] = mapped_column(default=dict)
    """The highest number that may have been issued, for each series that has no counter row."""


class RestoreRow(Base):
    """A row of a replaced database, which the restore command leaves for the service's start."""

    __tablename__ = "restore_row"

    restore_id: Mapped[str] = mapped_column(primary_key=True)
    source: Mapped[str] = mapped_column(primary_key=True)
    """The row's table, or `note` for the `Restore` itself."""
    position: Mapped[int] = mapped_column(BigInteger, primary_key=True)
    data: Mapped[dict[str, Any]]


class RestoreTask(Base):
    """The review of a restore by one role at one utility."""

    __tablename__ = "restore_task"

    restore_id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str] = mapped_column(primary_key=True)
    role: Mapped[str] = mapped_column(primary_key=True)
    done_at: Mapped[datetime | None]
    done_by: Mapped[str] = mapped_column(default="")


class RestoreFinding(Base):
    """A line in the report of a restore. `messages.restores.Finding` describes the fields."""

    __tablename__ = "restore_finding"

    id: Mapped[SortedId] = mapped_column(primary_key=True)
    restore_id: Mapped[str]
    utility: Mapped[str]
    kind: Mapped[str]
    subject: Mapped[str]
    at: Mapped[datetime]
    subject_id: Mapped[str]
    detail: Mapped[str]
    inform: Mapped[str]
