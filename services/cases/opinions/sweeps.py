"""Periodic tasks of opinions."""

from __future__ import annotations

from services.cases.contract.events.opinions import OpinionOverdue
from services.cases.domain.deadlines import local_day
from services.cases.opinions import store
from services.cases.opinions.events import about, to_unit
from services.chassis.db.work import Work


def remind_of_opinions(work: Work) -> int:
    """Remind a unit once, on the day after the due date of a request that it has not answered."""
    overdue = store.lock_overdue(work.session, local_day(work.now))
    for opinion, case in overdue:
        opinion.reminded_at = work.now
        event = OpinionOverdue(**about(opinion, case), **to_unit(work.session, opinion))
        work.emit(event, utility=case.utility)
    return len(overdue)
