"""The duty centre's list of incidents."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import case, func, select
from sqlalchemy.orm import Session

from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store.incidents import IS_GATHERED, OPEN

MOST_LISTED = 200


def for_utility(session: Session, utility: str, *, open_only: bool) -> Sequence[Incident]:
    """The utility's, at most 200: open before closed, the gravest first, the untaken before others.

    Among equals the newest comes first. Where there are more, gathered ones are left out first, so
    that a flood hides no other.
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
        IS_GATHERED,
        Incident.reported_at.desc(),
        Incident.reference,
    )
    shown = found.order_by(is_closed, IS_GATHERED, *worst_first[1:]).limit(MOST_LISTED)
    return session.scalars(
        select(Incident).where(Incident.reference.in_(shown)).order_by(*worst_first)
    ).all()


def count_unresolved(session: Session, utility: str) -> dict[str, int]:
    """How many of the utility's incidents each known source sent that are not resolved.

    Several reports of one are one.
    """
    counted = select(Incident.source, func.count()).where(
        Incident.utility == utility,
        Incident.source != "",
        Incident.state != "resolved",
        Incident.part_of.is_(None),
    )
    return {row[0]: row[1] for row in session.execute(counted.group_by(Incident.source))}
