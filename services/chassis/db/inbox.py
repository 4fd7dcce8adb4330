"""The inbox: every event once; what fails is tried again in sequence, and in the end parked."""

from __future__ import annotations

from datetime import datetime
from typing import Literal, NamedTuple

from sqlalchemy import case, func, literal, or_, select, text, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.db.tables import Inbox
from services.chassis.messages import Envelope
from services.chassis.settings import settings

LONGEST_DELAY_SECONDS = 120
LEASE_SECONDS = 2
"""How long an attempt may take to lock its event; from then on the lock says that it goes on."""

_ARRIVE = """
SELECT pg_advisory_xact_lock(hashtextextended(%(source)s || ':' || %(aggregate)s, 0));
INSERT INTO inbox (event_id, type, source, aggregate, sequence, envelope, received_at,
    attempts, next_attempt_at, handled_at)
SELECT %(event_id)s, %(type)s, %(source)s, %(aggregate)s, %(sequence)s,
    CASE WHEN waits THEN %(envelope)s::jsonb ELSE '{}' END, %(at)s,
    CASE WHEN waits THEN 0 ELSE 1 END, %(at)s, CASE WHEN waits THEN NULL ELSE %(at)s END
FROM (SELECT EXISTS (
    SELECT 1 FROM inbox
    WHERE source = %(source)s AND aggregate = %(aggregate)s AND sequence < %(sequence)s
      AND handled_at IS NULL AND parked_at IS NULL) AS waits) AS before
ON CONFLICT DO NOTHING RETURNING handled_at IS NOT NULL
"""
"""One round trip; the second statement sees what was committed while the first one waited."""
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
    """Enter an event that has just come, to be handled in the same transaction.

    `new`: it counts as handled when the transaction commits, so handle it. `behind`: an earlier
    event of its aggregate is not handled yet, so this one waits in the table too. `known`: it came
    before. The aggregate is held until the transaction ends: two processes do not handle two of
    its events at once.
    """
    entered = session.connection().exec_driver_sql(
        _ARRIVE,
        {
            "event_id": envelope.id,
            "type": envelope.type,
            "source": envelope.source,
            "aggregate": envelope.aggregate,
            "sequence": envelope.sequence,
            "envelope": envelope.model_dump_json(),
            "at": at,
        },
    )
    row = entered.one_or_none()
    if row is None:
        return "known"
    return "new" if row[0] else "behind"


def store(session: Session, envelope: Envelope, at: datetime, attempts: int = 0) -> bool:
    """Keep it once, to be handled from the table; False when it had arrived before.

    `attempts` counts those that were made without the table.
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
    """Count an attempt at the next due event; the caller commits before it tries.

    The delay to the attempt after this one, or the lease when that is longer, holds others off: a
    process that dies while trying has spent the attempt, and the event is due again afterwards. An
    attempt without an outcome has `crashed`: this event, or one beside it, ended the process. Such
    events are claimed apart from the others. One that has spent every attempt is not tried again;
    `park_spent` sets it aside.

    The count need not be on the disk before the try: it is there for what ends the *process*, and
    a database that crashes in the same half second forgets an attempt, never an effect.
    """
    found = session.execute(
        _DUE,
        {
            "now": at,
            "first": settings().inbox_first_delay,
            "longest": LONGEST_DELAY_SECONDS,
            "lease": LEASE_SECONDS,
            "most": settings().inbox_attempts,
            "crashed": crashed,
        },
    ).one_or_none()
    return (found.event_id, found.attempts) if found else None


def has_crashed(session: Session, at: datetime) -> bool:
    """True when an event is due whose last attempt crashed."""
    due = select(Inbox.event_id).where(
        Inbox.handled_at.is_(None),
        Inbox.parked_at.is_(None),
        Inbox.next_attempt_at <= at,
        Inbox.attempts > 0,
        Inbox.attempts < settings().inbox_attempts,
        Inbox.problem.is_(None),
    )
    return session.scalar(due.limit(1)) is not None


def held(session: Session, event_id: str) -> Inbox | None:
    """The event, locked for the effect's transaction; None when another has handled it."""
    return session.scalars(
        select(Inbox)
        .where(Inbox.event_id == event_id, Inbox.handled_at.is_(None))
        .with_for_update(skip_locked=True)
    ).one_or_none()


def pause_after(attempts: int) -> float:
    """Seconds until the next try; each is four times the one before, up to two minutes."""
    return min(settings().inbox_first_delay * 4.0 ** (attempts - 1), LONGEST_DELAY_SECONDS)


def note_failure(session: Session, event_id: str, problem: str, at: datetime) -> bool:
    """Remember the kind of failure and when to try next; park it when the attempts are used up.

    True when parked.
    """
    delay = settings().inbox_first_delay * func.power(4, Inbox.attempts - 1)
    pause = func.make_interval(0, 0, 0, 0, 0, 0, func.least(delay, LONGEST_DELAY_SECONDS))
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
    """Park events whose attempts were all spent without a word (each killed its process)."""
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
    """How many events wait for a handler, and how many for an operator."""

    waiting: int
    parked: int


def count_unhandled(session: Session) -> Unhandled:
    """For the metrics."""
    return Unhandled(*session.connection().exec_driver_sql(_COUNT).one())


def forget(session: Session, aggregate: str, email: str = "") -> None:
    """Empty what was heard of somebody; that each event arrived, and was handled, is still known.

    With `email`, also what others told of the address. What waits is left: it is not handled yet.
    """
    of_them = Inbox.aggregate == aggregate
    if email:
        of_them = or_(of_them, func.lower(Inbox.envelope["data"]["email"].astext) == email.lower())
    emptied = Inbox.envelope.op("||")(func.jsonb_build_object("data", text("'{}'::jsonb")))
    session.execute(
        update(Inbox).where(of_them, Inbox.handled_at.is_not(None)).values(envelope=emptied)
    )
