"""Queries for the duty centre's incident list."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import case, func, select
from sqlalchemy.orm import Session

from services.notify.incidents.model.incidents import Incident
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


def unmerged_open(session: Session, utility: str) -> Sequence[Incident]:
    """Return the latest incidents that are neither closed nor merged into another."""
    found = (
        select(Incident)
        .filter_by(utility=utility, part_of=None)
        .where(Incident.state != "resolved")
    )
    return session.scalars(found.order_by(Incident.reported_at.desc()).limit(MAX_LISTED)).all()
