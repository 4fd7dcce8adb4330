"""The event inbox: deduplication, ordered retries, and parking of events that keep failing."""

from __future__ import annotations

from datetime import datetime
from typing import Literal, NamedTuple

from sqlalchemy import case, func, literal, or_, select, text, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db.planned import run_planned
from services.chassis.db.tables import Inbox, Restore
from services.chassis.messages import Envelope
from services.chassis.settings import settings

MAX_DELAY_SECONDS = 120
LEASE_SECONDS = 2
"""Time that an attempt has to lock its event; after that, the row lock excludes other workers."""

_ARRIVE = """
SELECT pg_advisory_xact_lock(hashtextextended(%(source)s || ':' || %(aggregate)s, 0));
INSERT INTO inbox (event_id, type, source, aggregate, sequence, envelope, received_at,
    attempts, next_attempt_at, handled_at)
SELECT %(event_id)s, %(type)s, %(source)s, %(aggregate)s, %(sequence)s::bigint, '{}', %(at)s,
    1, %(at)s, %(at)s
WHERE NOT EXISTS (
    SELECT FROM inbox
    WHERE source = %(source)s AND aggregate = %(aggregate)s AND sequence < %(sequence)s
      AND handled_at IS NULL AND parked_at IS NULL)
  AND NOT EXISTS (SELECT FROM restore WHERE last_event_at < %(sent_at)s AND at > %(sent_at)s)
ON CONFLICT DO NOTHING RETURNING true
"""
"""Two statements in one round trip; the second sees commits made while the first waited."""
_DUE = text(
    """
    UPDATE inbox SET attempts = attempts + 1, problem = NULL,
        next_attempt_at = :now + greatest(make_interval(secs => :lease), make_interval(
            secs => least(:first * power(4, attempts), :longest)))
    WHERE event_id = (
        SELECT due.event_id FROM inbox due
        WHERE due.handled_at IS NULL AND due.parked_at IS NULL AND due.next_attempt_at <= :now
          AND due.attempts < :most
          AND (due.attempts > 0 AND due.problem IS NULL) = :crashed
          AND NOT EXISTS (
            SELECT 1 FROM inbox before
            WHERE before.source = due.source AND before.aggregate = due.aggregate
              AND before.sequence < due.sequence
              AND before.handled_at IS NULL AND before.parked_at IS NULL)
        ORDER BY due.next_attempt_at LIMIT 1 FOR UPDATE SKIP LOCKED)
    RETURNING event_id, attempts, set_config('synchronous_commit', 'off', true)
    """
)

_COUNT = """
SELECT (SELECT count(*) FROM inbox WHERE handled_at IS NULL AND parked_at IS NULL),
    (SELECT count(*) FROM inbox WHERE handled_at IS NULL AND parked_at IS NOT NULL)
"""


Arrival = Literal["new", "behind", "known"]


def arrive(session: Session, envelope: Envelope, at: datetime) -> Arrival:
    """Record an incoming event and return what the caller must do with it.

    - `new`: handle it in this transaction; it is marked as handled on commit.
    - `behind`: it is queued in the table behind an unhandled event of the same aggregate.
    - `known`: it is a duplicate, or the broker has retained it from a period that a restore undid.

    The aggregate is locked until the transaction ends, so its events are never handled
    concurrently.
    """
    row = {
        "event_id": envelope.id,
        "type": envelope.type,
        "source": envelope.source,
        "aggregate": envelope.aggregate,
        "sequence": envelope.sequence,
        "sent_at": envelope.at,
        "at": at,
    }
    if run_planned(session, _ARRIVE, row):
        return "new"
    undoing = select(Restore).where(Restore.last_event_at < envelope.at, Restore.at > envelope.at)
    if session.scalar(select(undoing.exists())):
        return "known"
    return "behind" if store(session, envelope, at) else "known"


def store(session: Session, envelope: Envelope, at: datetime, attempts: int = 0) -> bool:
    """Store an event for later handling; return False if it is a duplicate.

    `attempts` is the number of attempts made before it was stored.
    """
    stored = session.execute(
        insert(Inbox)
        .values(
            event_id=envelope.id,
            type=envelope.type,
            source=envelope.source,
            aggregate=envelope.aggregate,
            sequence=envelope.sequence,
            envelope=envelope.model_dump(mode="json"),
            received_at=at,
            attempts=attempts,
            next_attempt_at=at,
        )
        .on_conflict_do_nothing()
        .returning(Inbox.event_id)
    ).scalar_one_or_none()
    return stored is not None


def claim_next(session: Session, at: datetime, *, crashed: bool) -> tuple[str, int] | None:
    """Claim the next due event and return its id and attempt count, or None.

    The caller must commit before handling it, so that the attempt counts even if the process dies.
    Other workers skip the event for the retry delay or the lease, whichever is longer.

    `crashed` selects only events whose last attempt recorded no outcome, meaning that the process
    died; otherwise these are excluded. Events with no attempts left are left for `park_spent`.

    The count is committed asynchronously: a database crash can lose an attempt, never an effect.
    """
    found = session.execute(
        _DUE,
        {
            "now": at,
            "first": settings().inbox_first_delay,
            "longest": MAX_DELAY_SECONDS,
            "lease": LEASE_SECONDS,
            "most": settings().inbox_attempts,
            "crashed": crashed,
        },
    ).one_or_none()
    return (found.event_id, found.attempts) if found else None


def has_crashed(session: Session, at: datetime) -> bool:
    """Return whether any due event's last attempt ended with the process dying."""
    due = select(Inbox.event_id).where(
        Inbox.handled_at.is_(None),
        Inbox.parked_at.is_(None),
        Inbox.next_attempt_at <= at,
        Inbox.attempts > 0,
        Inbox.attempts < settings().inbox_attempts,
        Inbox.problem.is_(None),
    )
    return session.scalar(due.limit(1)) is not None


def lock_unhandled(session: Session, event_id: str) -> Inbox | None:
    """Lock an event and its aggregate for handling; return None if it is handled or locked.

    The aggregate lock is the one that `arrive` takes: another replica may be handling an earlier
    event that reached it later.
    """
    row = session.scalars(
        select(Inbox)
        .where(Inbox.event_id == event_id, Inbox.handled_at.is_(None))
        .with_for_update(skip_locked=True)
    ).one_or_none()
    if row is not None:
        aggregate = func.hashtextextended(f"{row.source}:{row.aggregate}", 0)
        session.execute(select(func.pg_advisory_xact_lock(aggregate)))
    return row


def pause_after(attempts: int) -> float:
    """Return the retry delay in seconds, which quadruples with each attempt up to two minutes."""
    return min(settings().inbox_first_delay * 4.0 ** (attempts - 1), MAX_DELAY_SECONDS)


def note_failure(session: Session, event_id: str, problem: str, at: datetime) -> bool:
    """Record a failed attempt and schedule a retry; return True if the event was parked instead."""
    delay = settings().inbox_first_delay * func.power(4, Inbox.attempts - 1)
    pause = func.make_interval(0, 0, 0, 0, 0, 0, func.least(delay, MAX_DELAY_SECONDS))
    parked = session.execute(
        update(Inbox)
        .where(Inbox.event_id == event_id, Inbox.handled_at.is_(None))
        .values(
            problem=problem,
            next_attempt_at=literal(at) + pause,
            parked_at=case((Inbox.attempts >= settings().inbox_attempts, at), else_=None),
        )
        .returning(Inbox.parked_at)
    ).scalar_one_or_none()
    return parked is not None


def park_spent(session: Session, at: datetime) -> int:
    """Park the events whose last attempt died with its process, and return their count."""
    spent = session.execute(
        update(Inbox)
        .where(
            Inbox.handled_at.is_(None),
            Inbox.parked_at.is_(None),
            Inbox.attempts >= settings().inbox_attempts,
            Inbox.next_attempt_at <= at,
        )
        .values(parked_at=at, problem=func.coalesce(Inbox.problem, "the process died while trying"))
        .returning(Inbox.event_id)
    ).all()
    return len(spent)


class Unhandled(NamedTuple):
    """Counts of inbox events awaiting a handler and parked for an administrator."""

    waiting: int
    parked: int


def count_unhandled(session: Session) -> Unhandled:
    """Count the waiting and the parked inbox events, for metrics."""
    return Unhandled(*session.connection().exec_driver_sql(_COUNT).one())


def erase_payloads(session: Session, aggregate: str, email: str = "") -> None:
    """Erase the payloads of an aggregate's handled events; the rows remain for deduplication.

    With `email`, payloads with that address are erased too. Unhandled events are left intact.
    """
    of_them = Inbox.aggregate == aggregate
    if email:
        of_them = or_(of_them, func.lower(Inbox.envelope["data"]["email"].astext) == email.lower())
    emptied = Inbox.envelope.op("||")(func.jsonb_build_object("data", text("'{}'::jsonb")))
    session.execute(
        update(Inbox).where(of_them, Inbox.handled_at.is_not(None)).values(envelope=emptied)
    )
