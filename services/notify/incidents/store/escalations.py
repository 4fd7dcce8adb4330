"""Queries and bulk updates for paging: which incidents are due, and which share a call."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, timedelta

from sqlalchemy import (
    ColumnElement,
    and_,
    case,
    exists,
    func,
    or_,
    select,
)
from sqlalchemy.orm import Session

from services.notify.delivery.model.deliveries import Delivery
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store.incidents import BATCH_SIZE, IS_BATCHED, OPEN, change
from services.notify.on_call.rules.escalation import MAX_EARLY_STEPS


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
    joined = change(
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
    return change(session, chosen, {"paged_at": at})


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
    change(session, chosen, {"escalate_at": at})


def escalate_call(session: Session, reference: str, at: datetime) -> list[str]:
    """Escalate a call's unacknowledged incidents at `at`; return their references."""
    chosen = [_in_same_call(reference), Incident.state == OPEN]
    return change(session, chosen, {"escalate_at": at})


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
