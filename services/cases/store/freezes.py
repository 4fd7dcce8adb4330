"""Queries for freeze windows (periods of closed intake) and the due dates they postpone."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from services.cases.contract.errors import FreezeNotFound
from services.cases.contract.types.enums import Switch
from services.cases.domain import freezes
from services.cases.domain.guard_context import FirmRestrictions
from services.cases.model import Case, FreezeWindow, Letter
from services.cases.model.case_indexes import OWING
from services.cases.store import exemptions
from services.cases.store.cases import RelatedRows
from services.cases.store.identity import STOPPED
from services.chassis.db.work import Work
from services.chassis.messages import Actor


def find_hindrances(work: Work, case: Case, actor: Actor, related: RelatedRows) -> FirmRestrictions:
    """Return what currently blocks the firm: its status, the utility's opening date and freezes."""
    blocked = frozen_until(work.session, case, actor.firm_id, work.now) if related.freezes else {}
    return FirmRestrictions(related.applicant_status in STOPPED, related.utility_opens_at, blocked)


def frozen_until(
    session: Session, case: Case, firm_id: str, at: datetime
) -> dict[Switch, datetime]:
    """Return the actions that freeze windows block for a firm on a case at `at`, each with the end
    of its freeze.

    Windows that the firm or the case is exempt from are ignored.
    """
    windows = session.scalars(select(FreezeWindow).where(*is_running(case.utility, at))).all()
    if not windows:
        return {}
    through = {each.freeze_id for each in exemptions.list_for_case(session, case, firm_id, at)}
    return freezes.frozen_until([each for each in windows if each.id not in through], at)


def is_running(utility: str, at: datetime) -> tuple[ColumnElement[bool], ...]:
    """Return the SQL conditions for freeze windows that span `at`, including cancelled ones."""
    return (
        FreezeWindow.utility == utility,
        FreezeWindow.ends_at > at,
        FreezeWindow.starts_at <= at,
    )


def list_windows(
    session: Session, utility: str, *, after: datetime | None = None
) -> Sequence[FreezeWindow]:
    """Return the utility's freeze windows by start time.

    With `after`, windows that are cancelled or have ended by then are omitted.
    """
    query = select(FreezeWindow).where(FreezeWindow.utility == utility)
    if after is not None:
        query = query.where(FreezeWindow.ends_at > after, FreezeWindow.cancelled_at.is_(None))
    return session.scalars(query.order_by(FreezeWindow.starts_at, FreezeWindow.id)).all()


def lock(session: Session, utility: str, freeze_id: str) -> FreezeWindow:
    """Lock and return a freeze window. Raises FreezeNotFound."""
    window = session.scalar(
        select(FreezeWindow)
        .where(FreezeWindow.utility == utility, FreezeWindow.id == freeze_id)
        .with_for_update()
    )
    if window is None:
        raise FreezeNotFound
    return window


def move_out_of_freezes(session: Session, utility: str, due_at: datetime) -> datetime:
    """Return a firm's due date, postponed past any freeze windows that it falls in."""
    windows = session.scalars(
        select(FreezeWindow).where(
            FreezeWindow.utility == utility,
            FreezeWindow.ends_at >= due_at,
            FreezeWindow.cancelled_at.is_(None),
        )
    )
    return freezes.moved_due(due_at, windows)


def move_due_dates(work: Work, utility: str) -> int:
    """Recompute open due dates after a freeze window changed, and return how many moved.

    Due dates for final documentation only move later, never earlier than the firm was notified.
    """
    session, at = work.session, work.now
    windows = list_windows(session, utility)
    letters = session.execute(
        select(Letter, Case)
        .join(Case, Case.id == Letter.case_id)
        .where(Letter.utility == utility, Letter.closed_at.is_(None))
        .with_for_update()
    ).all()
    moved = 0
    for letter, case in letters:
        due_at = freezes.moved_due(letter.asked_due_at, windows)
        if due_at == letter.due_at:
            continue
        letter.due_at = due_at
        if case.due_at is not None:
            work.refresh_now(case.updated_at)
            case.due_at, case.updated_at = due_at, work.now
            case.version += 1
        moved += 1
    owing = select(Case).where(OWING, Case.utility == utility, Case.due_at > at).with_for_update()
    for case in session.scalars(owing):
        later = freezes.moved_due(case.due_at, windows) if case.due_at else None
        if later != case.due_at:
            work.refresh_now(case.updated_at)
            case.due_at, case.reminded_at, case.updated_at = later, None, work.now
            case.version += 1
            moved += 1
    return moved


def lock_changed(session: Session, at: datetime) -> list[FreezeWindow]:
    """Lock the freeze windows whose state has changed since it was last published."""
    running = session.scalars(
        select(FreezeWindow)
        .where(FreezeWindow.published_state.not_in(["ended", "cancelled"]))
        .order_by(FreezeWindow.starts_at)
        .with_for_update(skip_locked=True)
    )
    return [window for window in running if freezes.state_at(window, at) != window.published_state]
