"""Queries and bulk updates that add, acknowledge, close and reopen incidents."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ARRAY,
    ColumnElement,
    Text,
    and_,
    any_,
    case,
    func,
    literal,
    or_,
    select,
    update,
)
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.notify.contract.types.incidents import IncidentCause, IncidentState
from services.notify.delivery.rules.call_limits import MAX_SMS
from services.notify.incidents.model.incidents import Incident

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


def taken_tests(session: Session) -> Sequence[Incident]:
    """Lock and return the test incidents that are acknowledged but not closed."""
    taken = Incident.state == "acknowledged"
    found = select(Incident).where(IS_TEST, taken).with_for_update(skip_locked=True)
    return session.scalars(found.limit(BATCH_SIZE)).all()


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
    return bool(change(session, [Incident.reference == reference, Incident.state == OPEN], taken))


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
    return change(session, [with_parts, Incident.state != "resolved"], closed)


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
    return change(session, chosen, opened)


def change(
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
