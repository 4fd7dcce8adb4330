"""Queries and bulk updates for incidents and their escalation."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import (
    ARRAY,
    ColumnElement,
    Text,
    and_,
    any_,
    case,
    exists,
    func,
    literal,
    or_,
    select,
    update,
)
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.notify.contract.types.incidents import IncidentCause, IncidentState
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.rules.call_limits import MAX_SMS
from services.notify.incidents.model.incidents import Incident
from services.notify.on_call.rules.escalation import MAX_EARLY_STEPS

BATCH_SIZE = 200
OPEN: IncidentState = "reported"
IS_BATCHED = Incident.source_count > len(MAX_SMS)
"""The SQL equivalent of `call_limits.is_batched`."""
IS_TEST = Incident.reference.startswith("T-")
"""The SQL equivalent of `contract.references.is_test` for incidents."""
_ADD = (
    insert(Incident)
    .on_conflict_do_nothing()
    .returning(Incident.reference)
    .execution_options(dml_strategy="raw")
)


def lock(session: Session, reference: str) -> Incident | None:
    """Lock and return an incident, or None if it does not exist."""
    found = select(Incident).where(Incident.reference == reference).with_for_update()
    return session.scalars(found.execution_options(populate_existing=True)).one_or_none()


def lock_parts(session: Session, reference: str) -> Sequence[Incident]:
    """Lock and return the reports merged into an incident, oldest first."""
    parts = select(Incident).where(Incident.part_of == reference).with_for_update()
    return session.scalars(parts.order_by(Incident.reported_at, Incident.reference)).all()


def parts_of(session: Session, references: Collection[str]) -> dict[str, list[Incident]]:
    """Return the reports merged into each of these incidents, oldest first."""
    found = select(Incident).where(Incident.part_of.in_(references))
    parts: defaultdict[str, list[Incident]] = defaultdict(list)
    for part in session.scalars(found.order_by(Incident.reported_at, Incident.reference)):
        parts[part.part_of or ""].append(part)
    return dict(parts)


def with_outage(session: Session, outage_id: str) -> Sequence[Incident]:
    found = select(Incident).where(Incident.outage_ids.contains([outage_id]))
    return session.scalars(found.order_by(Incident.reference)).all()


def add(session: Session, incident: Incident) -> bool:
    """Insert an incident; return False if the reference exists.

    A concurrent duplicate blocks here.
    """
    values = {column.name: getattr(incident, column.name) for column in Incident.__table__.columns}
    return session.execute(_ADD, values).first() is not None


def waits_for(session: Session, reference: str, phone: str) -> bool:
    """Return whether any incident of the call is unacknowledged or awaits a handover to `phone`."""
    waiting = or_(Incident.state == OPEN, Incident.asked_phone == phone)
    found = select(Incident.reference).where(called_with(reference), waiting)
    return session.scalar(found.limit(1)) is not None


def due(session: Session, at: datetime) -> Sequence[Incident]:
    """Lock and return the incidents that are due for paging: new ones first, batched last."""
    return session.scalars(
        select(Incident)
        .where(Incident.escalate_at <= at)
        .order_by(IS_BATCHED, Incident.rung_steps > 0, Incident.escalate_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()


def is_one_late(session: Session, before: datetime) -> bool:
    """Return whether an escalation or a first page was due before `before` and has not happened.

    Batched reports are exempt from the first-page check.
    """
    unpaged = and_(Incident.paged_at.is_(None), Incident.created_at < before, ~IS_BATCHED)
    waits = select(Incident.reference).where(Incident.escalate_at.is_not(None))
    late = waits.where(or_(Incident.escalate_at < before, unpaged))
    return session.scalar(late.limit(1)) is not None


def is_one_open(session: Session, utility: str) -> bool:
    """Return whether the utility has an incident that is still escalating."""
    waits = select(Incident.reference).where(
        Incident.utility == utility, Incident.escalate_at.is_not(None)
    )
    return session.scalar(waits.limit(1)) is not None


def taken_tests(session: Session) -> Sequence[Incident]:
    """Lock and return the test incidents that are acknowledged but not closed."""
    taken = Incident.state == "acknowledged"
    found = select(Incident).where(IS_TEST, taken).with_for_update(skip_locked=True)
    return session.scalars(found.limit(BATCH_SIZE)).all()


def unbatched(session: Session, references: Collection[str], limit: int) -> Sequence[Incident]:
    """Return up to `limit` of these incidents that are paged individually, not in a batch.

    Those whose reporter's network has sent the fewest reports come first.
    """
    return session.scalars(
        select(Incident)
        .where(Incident.reference.in_(references), ~IS_BATCHED)
        .order_by(Incident.source_count, Incident.reported_at)
        .limit(limit)
    ).all()


def notified_reporters(
    session: Session, utility: str, cause: str, since: datetime
) -> list[tuple[str, str]]:
    """Return the (phone, source) pairs of the reporters who were sent an SMS after `since`.

    The deliveries are identified by a cause made of `cause` and the report's reference.
    """
    return _texted(
        session,
        cause,
        since,
        Incident.utility == utility,
        (Incident.acknowledged_at > since) | (Incident.resolved_at > since),
    )


def linked_reporters(
    session: Session, utility: str, cause: str, since: datetime
) -> list[tuple[str, str]]:
    """Like `notified_reporters`, for an SMS that is sent within an hour of the report."""
    recent = Incident.reported_at > since - timedelta(hours=1)
    return _texted(session, cause, since, Incident.utility == utility, recent)


def _texted(
    session: Session, cause: str, since: datetime, *conditions: ColumnElement[bool]
) -> list[tuple[str, str]]:
    texted = (
        select(Delivery.recipient, Incident.source)
        .join(Incident, Delivery.cause == literal(cause) + Incident.reference)
        .where(*conditions, Delivery.created_at > since)
    )
    return [(row[0], row[1]) for row in session.execute(texted)]


def lock_status_links(session: Session, utility: str) -> None:
    """Serialise a utility's status links, so that simultaneous reports cannot exceed the limits."""
    key = func.hashtextextended(f"status-links:{utility}", 0)
    session.execute(select(func.pg_advisory_xact_lock(key)))


def called_with(reference: str) -> ColumnElement[bool]:
    """Return an SQL condition for an incident and the others included in the call about it."""
    return or_(Incident.reference == reference, Incident.called_with == reference)


def _in_same_call(reference: str) -> ColumnElement[bool]:
    """Like `called_with`, for any incident of the call."""
    lead = select(Incident.called_with).where(Incident.reference == reference).correlate(None)
    return or_(called_with(reference), Incident.called_with == lead.scalar_subquery())


def waiting_in_call(session: Session, reference: str) -> list[str]:
    """Return the first few other open incidents of this one's call; floods last."""
    others = select(Incident.reference).where(
        _in_same_call(reference), Incident.reference != reference, Incident.state == OPEN
    )
    ordered = others.order_by(IS_BATCHED, Incident.severity, Incident.reported_at)
    return list(session.scalars(ordered.limit(BATCH_SIZE)))


def is_taken_by(session: Session, reference: str, phone: str, since: datetime) -> bool:
    """Return whether the phone has acknowledged an incident of the call since then."""
    taken = Incident.acknowledged_phone == phone, Incident.acknowledged_at >= since
    return bool(session.scalar(select(exists().where(called_with(reference), *taken))))


def join_call(
    session: Session,
    lead: Incident,
    known: Collection[str],
    waits: Mapping[int, timedelta],
    at: datetime,
) -> int:
    """Add all batched incidents that are due at the same phone to the call led by `lead`.

    `waits` maps each severity that pages this phone at this step to its timeout. Returns the number
    of incidents added, excluding those in `known`.
    """
    next_call = {severity: at + wait for severity, wait in waits.items()}
    joined = _change(
        session,
        [
            IS_BATCHED,
            Incident.utility == lead.utility,
            Incident.rung_steps == lead.rung_steps,
            Incident.severity.in_(waits),
            Incident.escalate_at <= at,
            Incident.reference.not_in(known),
        ],
        {
            "called_with": lead.reference,
            "rung_steps": Incident.rung_steps + 1,
            "called_at": at,
            "escalate_at": case(next_call, value=Incident.severity),
        },
        skip_locked=True,
    )
    return len(joined)


def note_paged(session: Session, reference: str, at: datetime, *, by_call: bool) -> list[str]:
    """Set `paged_at` on the incidents that a call or SMS covers; return the newly paged references.

    An SMS counts only for an incident that has had no call yet.
    """
    waits = [] if by_call else [Incident.called_with.is_(None)]
    chosen = [called_with(reference), Incident.paged_at.is_(None), *waits]
    return _change(session, chosen, {"paged_at": at})


def escalate_early(
    session: Session,
    reference: str,
    at: datetime,
    *,
    text_of: datetime | None = None,
    only_critical: bool = False,
) -> None:
    """Bring escalation forward to `at` for the unacknowledged incidents of a call.

    `text_of` is the creation time of a failed SMS; nothing changes if a call was queued then or
    later, or a newer SMS exists. `only_critical` restricts the change to severity 1.
    """
    covered = Incident.called_with == reference
    if text_of is not None:
        not_called = or_(Incident.called_at.is_(None), Incident.called_at < text_of)
        texted_since = exists().where(
            Delivery.subject == reference,
            Delivery.channel == "sms",
            Delivery.created_at > text_of,
        )
        covered = and_(Incident.reference == reference, not_called, ~texted_since)
    chosen = [
        covered,
        Incident.state == OPEN,
        Incident.rung_steps <= MAX_EARLY_STEPS,
        Incident.escalate_at > at,
        *([Incident.severity == 1] if only_critical else []),
    ]
    _change(session, chosen, {"escalate_at": at})


def escalate_call(session: Session, reference: str, at: datetime) -> list[str]:
    """Escalate a call's unacknowledged incidents at `at`; return their references."""
    chosen = [_in_same_call(reference), Incident.state == OPEN]
    return _change(session, chosen, {"escalate_at": at})


def paged_to(session: Session, phone: str, since: datetime) -> list[Incident]:
    """Return the incidents paged to the phone after `since`, most recent first."""
    last = (
        select(Delivery.subject, func.max(Delivery.created_at).label("at"))
        .where(
            Delivery.recipient == phone,
            Delivery.created_at > since,
            Delivery.urgency == "emergency",
        )
        .group_by(Delivery.subject)
        .subquery()
    )
    covered = select(Incident).join(last, last.c.subject == Incident.reference)
    ordered = covered.order_by(last.c.at.desc(), Incident.reference)
    return list(session.scalars(ordered.execution_options(populate_existing=True)))


def open_in_calls(session: Session, leads: Collection[str]) -> Sequence[Incident]:
    """Return the open incidents that the calls about `leads` only counted."""
    found = select(Incident).where(
        Incident.called_with.in_(leads), Incident.reference.not_in(leads), Incident.state == OPEN
    )
    ordered = found.order_by(IS_BATCHED, Incident.severity, Incident.reported_at)
    return session.scalars(ordered.execution_options(populate_existing=True)).all()


def acknowledge(
    session: Session, reference: str, *, by: str, phone: str, person_id: str | None, at: datetime
) -> bool:
    """Acknowledge an incident; return False if it was not open."""
    taken = {
        "state": "acknowledged",
        "acknowledged_at": at,
        "acknowledged_by": by,
        "acknowledged_phone": phone,
        "acknowledged_by_id": person_id,
        "asked_phone": None,
        "escalate_at": None,
    }
    return bool(_change(session, [Incident.reference == reference, Incident.state == OPEN], taken))


def count_from(session: Session, utility: str, source: str, since: datetime) -> int:
    """Return the number of incidents reported from one network after `since`."""
    sent = select(func.count()).where(
        Incident.utility == utility, Incident.source == source, Incident.created_at > since
    )
    return session.scalar(sent) or 0


def close(
    session: Session,
    incident: Incident,
    *,
    only: Collection[str] | None = None,
    by: str,
    cause: IncidentCause,
    note: str,
    at: datetime,
) -> list[str]:
    """Close an incident and those merged into it; return the references that were open.

    With `only`, close those incidents from its source instead.
    """
    chosen = Incident.reference == incident.reference
    if only is not None:
        same = (Incident.utility == incident.utility, Incident.source == incident.source)
        chosen = and_(*same, Incident.reference.in_(only))
    wholes = select(Incident.reference).where(chosen).correlate(None)
    closed = {
        "state": "resolved",
        "state_before": Incident.state,
        "resolved_at": at,
        "resolved_by": by,
        "note": note,
        "cause": cause,
        "asked_phone": None,
        "escalate_at": None,
    }
    with_parts = or_(chosen, Incident.part_of.in_(wholes))
    return _change(session, [with_parts, Incident.state != "resolved"], closed)


def reopen(
    session: Session, incident: Incident, *, by: str, person_id: str, at: datetime
) -> list[str]:
    """Restore the incidents that were closed together with this one; return their references."""
    chosen = [
        Incident.utility == incident.utility,
        Incident.state == "resolved",
        Incident.resolved_at == incident.resolved_at,
        Incident.resolved_by == incident.resolved_by,
    ]
    was = func.coalesce(func.nullif(Incident.state_before, OPEN), "acknowledged")
    opened = {
        "state": was,
        "acknowledged_at": func.coalesce(Incident.acknowledged_at, at),
        "acknowledged_by": func.coalesce(Incident.acknowledged_by, by),
        "acknowledged_by_id": case(
            (Incident.acknowledged_by.is_(None), person_id), else_=Incident.acknowledged_by_id
        ),
        "resolved_at": None,
        "resolved_by": None,
        "cause": None,
    }
    return _change(session, chosen, opened)


def _change(
    session: Session,
    chosen: list[ColumnElement[bool]],
    values: dict[str, Any],
    *,
    skip_locked: bool = False,
) -> list[str]:
    """Update the matching incidents, locking in reference order to avoid deadlocks."""
    found = select(Incident.reference).where(*chosen).order_by(Incident.reference)
    references = list(session.scalars(found.with_for_update(skip_locked=skip_locked)))
    if references:
        these = any_(literal(references, ARRAY(Text)))
        changed = update(Incident).where(Incident.reference == these).values(values)
        session.execute(changed, execution_options={"synchronize_session": False})
    return references


def list_held_by(session: Session, person_id: str) -> Sequence[Incident]:
    """Return the unclosed incidents that the person is responsible for, at all utilities."""
    theirs = select(Incident).filter_by(acknowledged_by_id=person_id, part_of=None)
    open_ones = theirs.where(Incident.state != "resolved").order_by(Incident.reference)
    return session.scalars(open_ones).all()
