"""Counts the work that waits for a member of staff, in one statement."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping

from sqlalchemy import GenerativeSelect, func, select

from services.chassis.db import parked_events
from services.chassis.db.work import Work
from services.chassis.messages.waiting_work import MAX_COUNT

Kinds = Mapping[str, tuple[Collection[str], Callable[[Work], GenerativeSelect]]]
"""For each kind of work, the roles that do it, and a function that selects its rows."""
_EVERYWHERE: Kinds = {
    "parked": (["administrator"], lambda work: parked_events.select_parked(work.actor.utility))
}


def count(work: Work, kinds: Kinds) -> dict[str, int]:
    """Count each kind that one of the actor's roles does, up to `MAX_COUNT`."""
    counts = [
        select(func.count())
        .select_from(rows(work).limit(MAX_COUNT).subquery())
        .scalar_subquery()
        .label(kind)
        for kind, (roles, rows) in {**kinds, **_EVERYWHERE}.items()
        if work.actor.has(*roles)
    ]
    return work.session.execute(select(*counts)).one()._asdict() if counts else {}
