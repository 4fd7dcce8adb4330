"""Periodic tasks of problem reports."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.contract.events.issues import IssueForgotten
from services.notify.problem_reports import store

ISSUES_KEPT = timedelta(days=180)
"""How long after it was settled a report of the portal itself is kept, with its pictures."""
MOST_FORGOTTEN = 100
"""Issues at a time."""


def forget_issues(work: Work) -> int:
    """Delete reports of the portal that were settled long ago; returns how many."""
    gone = store.forget_settled(work.session, work.now - ISSUES_KEPT, MOST_FORGOTTEN)
    for reference, utility in gone:
        work.emit(IssueForgotten(reference=reference), utility=utility)
    return len(gone)
