"""Queries for the duty centre's incident list."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import case, func, select
from sqlalchemy.dialects.postgresql import distinct_on
from sqlalchemy.orm import Session

from services.notify.incidents.model.incidents import Incident, IncidentEntry
from services.notify.incidents.store.incident_log import WATER_KINDS
from services.notify.incidents.store.incidents import IS_BATCHED, OPEN

MAX_LISTED = 200


def for_utility(session: Session, utility: str, *, open_only: bool) -> Sequence[Incident]:
    """Return up to 200 incidents: open first, then by severity, unacknowledged first, then newest.

    Batched reports are cut first when there are more, so that a flood hides no other incident.
    """
    is_closed = Incident.state == "resolved"
    found = select(Incident.reference).where(
        Incident.utility == utility, Incident.part_of.is_(None)
    )
    if open_only:
        found = found.where(~is_closed)
    worst_first = (
        is_closed,
        case((is_closed, 0), else_=Incident.severity),
        Incident.state != OPEN,
        IS_BATCHED,
        Incident.reported_at.desc(),
        Incident.reference,
    )
    shown = found.order_by(is_closed, IS_BATCHED, *worst_first[1:]).limit(MAX_LISTED)
    return session.scalars(
        select(Incident).where(Incident.reference.in_(shown)).order_by(*worst_first)
    ).all()


def count_unresolved(session: Session, utility: str) -> dict[str, int]:
    """Count the unresolved incidents per reporter's network. Merged reports count as one."""
    counted = select(Incident.source, func.count()).where(
        Incident.utility == utility,
        Incident.source != "",
        Incident.state != "resolved",
        Incident.part_of.is_(None),
    )
    return {row[0]: row[1] for row in session.execute(counted.group_by(Incident.source))}


def with_water_left_off(session: Session, utility: str) -> Sequence[Incident]:
    """Return the closed incidents whose log, with those of merged ones, leaves the water off."""
    whole = func.coalesce(Incident.part_of, Incident.reference)
    latest = (
        select(whole.label("reference"), IncidentEntry.kind)
        .join(IncidentEntry, IncidentEntry.reference == Incident.reference)
        .where(Incident.utility == utility, IncidentEntry.kind.in_(WATER_KINDS))
        .ext(distinct_on(whole))
        .order_by(whole, IncidentEntry.at.desc(), IncidentEntry.id.desc())
        .subquery()
    )
    return session.scalars(
        select(Incident)
        .join(latest, latest.c.reference == Incident.reference)
        .where(latest.c.kind != "turn_on", Incident.state == "resolved")
        .order_by(Incident.resolved_at.desc())
        .limit(MAX_LISTED)
    ).all()
