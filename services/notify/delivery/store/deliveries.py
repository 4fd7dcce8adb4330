"""Queries for the delivery queue and its attempts."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from datetime import datetime, timedelta
from typing import Any, Literal, Self

from sqlalchemy import and_, func, or_, select, update
from sqlalchemy.orm import Session

from services.chassis import tracing
from services.chassis.db.planned import run_planned
from services.chassis.db.transaction import plain_connection
from services.chassis.ids import new_id
from services.notify.delivery.model.deliveries import Attempt, Delivery
from services.notify.delivery.rules.account_faults import SHORTEST_PAUSE
from services.notify.delivery.rules.delivery import LEASE, Channel, Urgency


@dataclass(frozen=True)
class NewDelivery:
    """A message to one recipient over one channel, not yet stored."""

    cause: str
    to: str
    """The recipient's key, which distinguishes the deliveries of one notification."""
    utility: str
    channel: Channel
    message: str
    urgency: Urgency
    recipient: str
    language: str
    values: Mapping[str, str]
    trace: str
    person_id: str | None = None
    capacity: Mapping[str, Any] | None = None
    holder_revision: int | None = None
    sealed: str | None = None
    subject: str | None = None
    expires_at: datetime | None = None
    case_id: str | None = None
    while_case: str | None = None
    while_status: str | None = None
    traceparent: str | None = field(default_factory=tracing.traceparent)

    @classmethod
    def copy_of(cls, row: Delivery) -> Self:
        stored = (each.name for each in fields(cls) if each.name != "to")
        return cls(to=recipient_key(row), **{name: getattr(row, name) for name in stored})

    def row(self) -> dict[str, Any]:
        """Return the column values, with a `dedup_key` made of cause, recipient and channel."""
        columns = {name: value for name, value in vars(self).items() if name != "to"}
        key = f"{self.cause}:{self.to}:{self.channel}"
        expires_at = self.expires_at and self.expires_at.isoformat()
        return {**columns, "id": new_id(), "dedup_key": key, "expires_at": expires_at}


TaskStep = Literal["send", "look_up", "end_ringing"]


@dataclass(frozen=True)
class Task:
    """A claimed delivery and the step that one worker may perform until its lease ends."""

    step: TaskStep
    delivery_id: str
    attempt: int
    """The number of the attempt."""
    urgency: Urgency
    channel: Channel
    message: str
    recipient: str
    language: str
    values: Mapping[str, str]
    sealed: str | None
    subject: str | None
    expires_at: datetime | None
    provider_id: str | None
    trace: str
    traceparent: str | None
    sender: str
    """The utility's name, as shown in the message."""
    portals: Sequence[str]
    """The utility's contractor and operator portal URLs; empty for the installation's defaults."""
    is_answerable: bool
    """Whether replies are accepted: the recipient is a firm's user and the case has been
    submitted.
    """
    wording: object = None
    """The utility's wording when the delivery was queued.

    It is the same in every attempt, since an SMS whose outcome is unknown is looked up by its text.
    """
    is_probe: bool = False
    """Whether the channel is paused, and resumes if the provider accepts this delivery."""


_ADD = """
INSERT INTO delivery (id, dedup_key, cause, utility, channel, message, urgency, person_id,
    recipient, language, "values", sealed, subject, case_id, while_case, while_status, expires_at,
    capacity, holder_revision, trace, traceparent, state, attempts, execute_after,
    created_at, updated_at)
SELECT id, dedup_key, cause, utility, channel, message, urgency, person_id,
    recipient, language, "values", sealed, subject, case_id, while_case, while_status, expires_at,
    capacity, holder_revision, trace, traceparent, 'waiting', 0, execute_after, %(at)s, %(at)s
FROM json_populate_recordset(NULL::delivery, %(rows)s)
WHERE NOT EXISTS (SELECT 1 FROM delivery WHERE cause = %(unless_cause)s)
ON CONFLICT (dedup_key) DO NOTHING RETURNING true
"""

HAS_FAILED = and_(Delivery.state == "failed", Delivery.resent_at.is_(None))
"""Failed, and not sent again."""


def add(
    session: Session, new: Sequence[NewDelivery], at: datetime, *, unless_cause: str = ""
) -> int:
    """Insert deliveries, skipping duplicate keys; return the number inserted.

    Inserts nothing if a delivery with the cause `unless_cause` exists. They are sent in the given
    order.
    """
    if not new:
        return 0
    rows = [
        {**each.row(), "execute_after": (at + timedelta(microseconds=place)).isoformat()}
        for place, each in enumerate(new)
    ]
    given = {"rows": json.dumps(rows), "at": at, "unless_cause": unless_cause}
    return len(run_planned(session, _ADD, given))


_TAKE = """
, taken AS (
    UPDATE delivery SET updated_at = %(now)s,
        execute_after = (%(lease_ends)s::json ->> channel)::timestamptz,
        state = CASE %(step)s WHEN 'send' THEN 'sending' ELSE state END,
        attempts = attempts + CASE %(step)s WHEN 'send' THEN 1 ELSE 0 END
    FROM due WHERE delivery.id = due.delivery_id AND due.is_ready
    RETURNING delivery.*
), tried AS (
    INSERT INTO attempt (delivery_id, number, started_at)
    SELECT id, attempts, %(now)s FROM taken WHERE %(step)s = 'send'
)
SELECT due.is_ready, %(step)s, delivery_id, attempts, urgency, channel, message, recipient,
    language, "values", sealed, subject, expires_at, provider_id, trace, traceparent,
    coalesce(utility.name, 'Entreprenørportalen'),
    ARRAY[coalesce(contractor_url, ''), coalesce(operator_url, '')],
    EXISTS (SELECT FROM case_party, contact
        WHERE case_party.case_id = taken.case_id AND number IS NOT NULL
            AND contact.person_id = taken.person_id AND posts = '[]'),
    (SELECT texts FROM wording
        WHERE (wording.utility, wording.key, wording.language)
            = (taken.utility, taken.message, taken.language) AND written_at <= taken.created_at
        ORDER BY wording.version DESC LIMIT 1)
FROM due LEFT JOIN taken ON taken.id = due.delivery_id
    LEFT JOIN utility ON utility.utility = taken.utility
ORDER BY due_at
"""
_IS_ONE_DUE = """
SELECT EXISTS (SELECT FROM delivery WHERE urgency = %(urgency)s AND execute_after <= %(now)s
    AND (urgency = 'emergency' OR channel NOT IN (SELECT account FROM account_fault)))
"""
_IS_HELD = """
EXISTS (SELECT FROM account_fault WHERE account = channel AND probe_at > %(now)s
    AND urgency <> 'emergency' AND state = 'waiting'
    AND (expires_at IS NULL OR expires_at > %(now)s) AND strpos(utility, '-') = 0
    AND NOT (urgency = 'code' AND delivery.problem IS NULL AND tried_at <= %(rested)s))
"""
"""SQL condition: the delivery's channel is paused, and it is neither due as a probe nor expired."""
_IS_UNCHANGED = """
(capacity IS NULL OR holder_revision = coalesce(
    (SELECT revision FROM contact WHERE contact.person_id = delivery.person_id),
    (SELECT revision FROM firm_contact AS firm
        WHERE firm.utility = delivery.utility AND firm.firm_id = capacity ->> 'firm_id')))
"""
"""SQL condition: nothing about the recipient has changed since the delivery was addressed."""
_NEXT = f"""
WITH due AS (
    SELECT id AS delivery_id, state = 'waiting' AND expires_at > %(now)s
        AND subject IS NULL AND while_case IS NULL AND {_IS_UNCHANGED}
        AND NOT EXISTS (SELECT FROM account_fault WHERE account = channel)
        AND (channel = 'email' OR urgency = 'code') AND strpos(utility, '-') = 0 AS is_ready,
        execute_after AS due_at
    FROM delivery
    WHERE urgency = %(urgency)s AND execute_after <= %(now)s AND NOT {_IS_HELD}
    ORDER BY execute_after LIMIT %(at_once)s FOR UPDATE SKIP LOCKED
)"""  # noqa: S608 - joins constants
_TAKE_NEXT = _NEXT + _TAKE
_THIS = "WITH due AS (SELECT %(id)s AS delivery_id, true AS is_ready, now() AS due_at)"


def is_one_due(urgency: Urgency, now: datetime) -> bool:
    """Return whether the queue has a delivery that was due by `now`, ignoring paused channels."""
    with plain_connection() as connection:
        requested = {"urgency": urgency, "now": now}
        return bool(connection.exec_driver_sql(_IS_ONE_DUE, requested).scalar_one())


def take_next(urgency: Urgency, now: datetime, at_once: int) -> Sequence[Task | str]:
    """Fetch a queue's most overdue deliveries, skipping rows that other workers have locked.

    Most mails and one-time codes depend only on the time, and are returned as claimed tasks. For
    all others, including those in practice mode (whose utility code has a hyphen), only the id is
    returned, and the caller decides whether to claim them.
    """
    requested = {"urgency": urgency, "now": now, "at_once": at_once, "rested": now - SHORTEST_PAUSE}
    given = {**requested, "step": "send", "lease_ends": _lease_ends(now)}
    with plain_connection() as connection:
        rows = run_planned(connection, _TAKE_NEXT, given)
    return [
        Task(step, delivery_id, *rest) if is_ready else delivery_id
        for is_ready, step, delivery_id, *rest in rows
    ]


def take(session: Session, delivery_id: str, step: TaskStep, now: datetime) -> Task:
    """Claim a locked delivery for a step. The step "send" starts a new attempt."""
    given = {"id": delivery_id, "now": now, "step": step, "lease_ends": _lease_ends(now)}
    return Task(*session.connection().exec_driver_sql(_THIS + _TAKE, given).one()[1:])


def _lease_ends(now: datetime) -> str:
    return json.dumps({channel: (now + lease).isoformat() for channel, lease in LEASE.items()})


_MAILS_SENT = """
WITH sent AS (
    SELECT * FROM unnest(%(ids)s::text[], %(attempts)s::integer[]) AS sent (id, attempt)
), tried AS (
    UPDATE attempt SET ended_at = %(now)s, outcome = 'accepted'
    FROM sent WHERE delivery_id = sent.id AND number = sent.attempt
), marked AS (
    UPDATE delivery SET sealed = NULL, execute_after = NULL, updated_at = %(now)s,
        sent_at = coalesce(sent_at, %(now)s),
        state = CASE state WHEN 'sending' THEN 'sent' ELSE state END,
        problem = CASE state WHEN 'sending' THEN NULL ELSE problem END
    FROM sent WHERE delivery.id = sent.id AND attempts = sent.attempt
)
SELECT true FROM delivery WHERE urgency = %(urgency)s AND execute_after <= %(now)s
ORDER BY execute_after LIMIT 1
"""


def note_mails_sent(tasks: Sequence[Task], now: datetime) -> bool:
    """Mark one queue's mails as accepted by the server, and return whether it has more due.

    No callback or other processing follows.
    """
    ids, attempts = [task.delivery_id for task in tasks], [task.attempt for task in tasks]
    given = {"ids": ids, "attempts": attempts, "now": now, "urgency": tasks[0].urgency}
    with plain_connection() as connection:
        return bool(run_planned(connection, _MAILS_SENT, given))


_RELEASE = """
WITH released AS (
    UPDATE delivery SET state = 'waiting', attempts = attempts - 1, execute_after = created_at
    FROM unnest(%(ids)s::text[], %(attempts)s::integer[]) AS unsent (id, attempt)
    WHERE delivery.id = unsent.id AND attempts = unsent.attempt AND state = 'sending'
    RETURNING unsent.*
)
DELETE FROM attempt USING released WHERE delivery_id = released.id AND number = released.attempt
"""


def release(session: Session, tasks: Sequence[Task]) -> None:
    """Undo the claims on deliveries that were not sent, so that they use no attempt."""
    ids, attempts = [task.delivery_id for task in tasks], [task.attempt for task in tasks]
    session.connection().exec_driver_sql(_RELEASE, {"ids": ids, "attempts": attempts})


def lock(session: Session, delivery_id: str) -> Delivery | None:
    """Lock and return a delivery, or None if it does not exist."""
    return session.scalars(
        select(Delivery).where(Delivery.id == delivery_id).with_for_update()
    ).one_or_none()


def note_attempt(session: Session, delivery_id: str, number: int, **result: Any) -> None:
    """Update an attempt with its outcome or provider id."""
    session.execute(
        update(Attempt)
        .where(Attempt.delivery_id == delivery_id, Attempt.number == number)
        .values(result),
        execution_options={"synchronize_session": False},
    )


def notified_keys(
    session: Session, causes: Sequence[str], *, before: datetime | None = None
) -> set[str]:
    """Return the keys of the recipients of deliveries whose `cause` has one of these prefixes.

    Failed and expired deliveries are ignored, as are those created at or after `before`.
    """
    matched = select(Delivery.dedup_key, Delivery.cause).where(
        or_(*(Delivery.cause.startswith(cause, autoescape=True) for cause in causes)),
        Delivery.state.not_in(["failed", "expired"]),
    )
    rows = session.execute(matched.where(Delivery.created_at < before) if before else matched)
    return {key.removeprefix(f"{cause}:").rpartition(":")[0] for key, cause in rows}


def count_by_cause(session: Session, cause: str) -> int:
    """Count the sent or queued deliveries with this `cause` (message key and triggering event)."""
    matched = select(func.count()).select_from(Delivery).where(Delivery.cause == cause)
    return session.scalar(matched) or 0


def recipient_key(delivery: Delivery) -> str:
    """Return the delivery's recipient key, such as `person:<id>` or `firm:<id>`."""
    matched = delivery.dedup_key.removeprefix(f"{delivery.cause}:")
    return matched.removesuffix(f":{delivery.channel}")


def list_page(
    session: Session, utility: str, before: str, limit: int, *, failed: bool = False
) -> Sequence[Delivery]:
    """List the utility's deliveries with ids below `before`, newest first; optionally only failed
    ones.
    """
    query = select(Delivery).where(Delivery.utility == utility)
    if failed:
        query = query.where(HAS_FAILED)
    if before:
        query = query.where(Delivery.id < before)
    return session.scalars(query.order_by(Delivery.id.desc()).limit(limit)).all()


def lock_waiting(session: Session, person_id: str) -> Sequence[Delivery]:
    """Lock and return the deliveries to a person that wait to be sent."""
    theirs = select(Delivery).filter_by(person_id=person_id, state="waiting")
    return session.scalars(theirs.order_by(Delivery.id).with_for_update()).all()
