"""Incidents, many of which may change at once, and the phones they ring."""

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
from services.notify.delivery.rules.call_limits import MOST_TEXTS
from services.notify.incidents.model.incidents import Incident
from services.notify.on_call.rules.escalation import MOST_HURRIED

MOST_AT_ONCE = 200
OPEN: IncidentState = "reported"
IS_GATHERED = Incident.source_count > len(MOST_TEXTS)
"""The rule of `domain.paging.is_gathered`."""
IS_TEST = Incident.reference.startswith("T-")
"""The rule of `contract.references.is_test`."""


def lock(session: Session, reference: str) -> Incident | None:
    """One incident, locked until the transaction ends."""
    found = select(Incident).where(Incident.reference == reference).with_for_update()
    return session.scalars(found.execution_options(populate_existing=True)).one_or_none()


def lock_parts(session: Session, reference: str) -> Sequence[Incident]:
    """What was joined to it, the first report first, locked until the transaction ends."""
    parts = select(Incident).where(Incident.part_of == reference).with_for_update()
    return session.scalars(parts.order_by(Incident.reported_at, Incident.reference)).all()


def parts_of(session: Session, references: Collection[str]) -> dict[str, list[Incident]]:
    """What was joined to each of them, the first report first."""
    found = select(Incident).where(Incident.part_of.in_(references))
    parts: defaultdict[str, list[Incident]] = defaultdict(list)
    for part in session.scalars(found.order_by(Incident.reported_at, Incident.reference)):
        parts[part.part_of or ""].append(part)
    return dict(parts)


def add(session: Session, incident: Incident) -> bool:
    """Store it once; False when the reference is known. A concurrent twin waits here."""
    values = {column.name: getattr(incident, column.name) for column in Incident.__table__.columns}
    added = session.execute(
        insert(Incident).values(values).on_conflict_do_nothing().returning(Incident.reference)
    ).scalar_one_or_none()
    return added is not None


def waits_for(session: Session, reference: str, phone: str) -> bool:
    """True until it, and all that its call told of, is taken, or taken over by whom one asked."""
    waiting = or_(Incident.state == OPEN, Incident.asked_phone == phone)
    found = select(Incident.reference).where(called_with(reference), waiting)
    return session.scalar(found.limit(1)) is not None


def due(session: Session, at: datetime) -> Sequence[Incident]:
    """Open incidents a phone is to be called about now, locked; gathered ones last."""
    return session.scalars(
        select(Incident)
        .where(Incident.escalate_at <= at)
        .order_by(IS_GATHERED, Incident.escalate_at)
        .limit(MOST_AT_ONCE)
        .with_for_update(skip_locked=True)
    ).all()


def is_one_late(session: Session, before: datetime) -> bool:
    """True when a phone was to be rung by then, or nobody has been told of what was reported by
    then; gathered reports have longer.
    """
    untold = and_(Incident.paged_at.is_(None), Incident.created_at < before, ~IS_GATHERED)
    waits = select(Incident.reference).where(Incident.escalate_at.is_not(None))
    late = waits.where(or_(Incident.escalate_at < before, untold))
    return session.scalar(late.limit(1)) is not None


def is_one_open(session: Session, utility: str) -> bool:
    """True while one of the utility's waits for somebody to take it."""
    waits = select(Incident.reference).where(
        Incident.utility == utility, Incident.escalate_at.is_not(None)
    )
    return session.scalar(waits.limit(1)) is not None


def taken_tests(session: Session) -> Sequence[Incident]:
    """Test alarms somebody has taken, locked."""
    taken = Incident.state == "acknowledged"
    found = select(Incident).where(IS_TEST, taken).with_for_update(skip_locked=True)
    return session.scalars(found.limit(MOST_AT_ONCE)).all()


def told_in_own_words(
    session: Session, references: Collection[str], most: int
) -> Sequence[Incident]:
    """Those of them that are not gathered, sources that sent the fewest first."""
    return session.scalars(
        select(Incident)
        .where(Incident.reference.in_(references), ~IS_GATHERED)
        .order_by(Incident.source_count, Incident.reported_at)
        .limit(most)
    ).all()


def reporters_told(
    session: Session, utility: str, cause: str, since: datetime
) -> list[tuple[str, str]]:
    """Numbers texted about their own reports since then, and the source of each report.

    What the texts are caused by begins with `cause` and ends with the report's reference.
    """
    texted = (
        select(Delivery.recipient, Incident.source)
        .join(Incident, Delivery.cause == literal(cause) + Incident.reference)
        .where(Incident.utility == utility, Incident.acknowledged_at > since)
        .where(Delivery.created_at > since)
    )
    return [(row[0], row[1]) for row in session.execute(texted)]


def called_with(reference: str) -> ColumnElement[bool]:
    """The incident, and all that its latest call told of besides."""
    return or_(Incident.reference == reference, Incident.called_with == reference)


def join_call(
    session: Session,
    lead: Incident,
    known: Collection[str],
    waits: Mapping[int, timedelta],
    at: datetime,
) -> int:
    """Let a call that begins with `lead` tell of all gathered incidents due at the same phone.

    `waits` has the severities that ring it at this step, and how long it then has. Returns how many
    there are besides the `known` ones.
    """
    next_call = {severity: at + wait for severity, wait in waits.items()}
    joined = _change(
        session,
        [
            IS_GATHERED,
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
    """The provider has the call, or the text of one that waits for a call; which are told now."""
    waits = [] if by_call else [Incident.called_with.is_(None)]
    chosen = [called_with(reference), Incident.paged_at.is_(None), *waits]
    return _change(session, chosen, {"paged_at": at})


def hurry(
    session: Session,
    reference: str,
    at: datetime,
    *,
    text_of: datetime | None = None,
    only_critical: bool = False,
) -> None:
    """Ring the next phone then, if not before, for what the call told of and nobody has taken.

    `text_of`: when it was texted about instead; nothing changes if there was a call then or since,
    or another text: that phone has its time.
    `only_critical` leaves out what is less grave.
    """
    told = Incident.called_with == reference
    if text_of is not None:
        not_called = or_(Incident.called_at.is_(None), Incident.called_at < text_of)
        texted_since = exists().where(
            Delivery.subject == reference,
            Delivery.channel == "sms",
            Delivery.created_at > text_of,
        )
        told = and_(Incident.reference == reference, not_called, ~texted_since)
    chosen = [
        told,
        Incident.state == OPEN,
        Incident.rung_steps <= MOST_HURRIED,
        Incident.escalate_at > at,
        *([Incident.severity == 1] if only_critical else []),
    ]
    _change(session, chosen, {"escalate_at": at})


def ring_on(session: Session, reference: str, at: datetime) -> list[str]:
    """Ring the next phone then for all that its latest call told of and nobody has taken; which."""
    chosen = [called_with(reference), Incident.state == OPEN]
    return _change(session, chosen, {"escalate_at": at})


def told_to(session: Session, phone: str, since: datetime) -> list[Incident]:
    """The incidents that the phone was called or texted about since then, the latest first."""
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
    told = select(Incident).join(last, last.c.subject == Incident.reference)
    ordered = told.order_by(last.c.at.desc(), Incident.reference)
    return list(session.scalars(ordered.execution_options(populate_existing=True)))


def acknowledge_call(
    session: Session, reference: str, *, by: str, phone: str, person_id: str | None, at: datetime
) -> list[str]:
    """Somebody takes all that its latest call told of; which of them were still open."""
    taken = {
        "state": "acknowledged",
        "acknowledged_at": at,
        "acknowledged_by": by,
        "acknowledged_phone": phone,
        "acknowledged_by_id": person_id,
        "asked_phone": None,
        "escalate_at": None,
    }
    return _change(session, [called_with(reference), Incident.state == OPEN], taken)


def count_from(session: Session, utility: str, source: str, since: datetime) -> int:
    """How many the source has sent since then."""
    sent = select(func.count()).where(
        Incident.utility == utility, Incident.source == source, Incident.created_at > since
    )
    return session.scalar(sent) or 0


def close(
    session: Session,
    incident: Incident,
    *,
    whole_source: bool = False,
    only: Collection[str] | None = None,
    by: str,
    cause: IncidentCause,
    note: str,
    at: datetime,
) -> list[str]:
    """Close it, with what was joined to it; which were open.

    `whole_source`: and all else that its source has sent, or `only` those.
    """
    chosen = Incident.reference == incident.reference
    if whole_source:
        chosen = and_(Incident.utility == incident.utility, Incident.source == incident.source)
        if only is not None:
            chosen = and_(chosen, Incident.reference.in_(only))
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
    """Open again all that was closed in the same move as this one, as it was; which."""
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
    """Locked in one order, so that two such changes wait for each other and never in a circle."""
    found = select(Incident.reference).where(*chosen).order_by(Incident.reference)
    references = list(session.scalars(found.with_for_update(skip_locked=skip_locked)))
    if references:
        these = any_(literal(references, ARRAY(Text)))
        changed = update(Incident).where(Incident.reference == these).values(values)
        session.execute(changed, execution_options={"synchronize_session": False})
    return references
