"""Lock a case for a periodic task."""

from __future__ import annotations

from services.cases.case.locked import LockedCase
from services.cases.model import Case
from services.chassis.db.work import Work
from services.chassis.messages import Actor


def lock_as_system(work: Work, row: Case) -> LockedCase:
    """Wrap a row locked by a periodic task, with the system as the actor at the case's utility."""
    return LockedCase(work, row, actor=Actor.system("cases", row.utility))
