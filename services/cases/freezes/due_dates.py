"""Moves the applicants' deadlines when a freeze window changes."""

from __future__ import annotations

from sqlalchemy import select

from services.cases.case.sweeping import lock_as_system
from services.cases.domain.freezes import moved_due
from services.cases.model import Case, Letter
from services.cases.model.case_indexes import OWING
from services.cases.store import freezes
from services.chassis.db.work import Work


def move(work: Work, utility: str) -> None:
    """Recompute the open deadlines. That of final documentation only moves later."""
    session = work.session
    windows = freezes.list_windows(session, utility)
    letters = (
        select(Letter, Case)
        .join(Case, Case.id == Letter.case_id)
        .where(Letter.utility == utility, Letter.closed_at.is_(None))
    )
    for letter, row in session.execute(letters.with_for_update()).all():
        if (due_at := moved_due(letter.asked_due_at, windows)) != letter.due_at:
            letter.due_at = due_at
            _follow(work, row)
    owing = select(Case).where(OWING, Case.utility == utility, Case.due_at > work.now)
    for row in session.scalars(owing.with_for_update()).all():
        before = row.documentation_due_at
        if before and (later := moved_due(before, windows)) != before:
            row.documentation_due_at, row.reminded_at = later, None
            _follow(work, row)


def _follow(work: Work, row: Case) -> None:
    before = row.due_at
    lock_as_system(work, row).update_turn()
    if row.due_at != before:
        row.updated_at = work.now
        row.version += 1
