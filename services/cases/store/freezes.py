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
from services.cases.model import Case, FreezeWindow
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


def lock_changed(session: Session, at: datetime) -> list[FreezeWindow]:
    """Lock the freeze windows whose state has changed since it was last published."""
    running = session.scalars(
        select(FreezeWindow)
        .where(FreezeWindow.published_state.not_in(["ended", "cancelled"]))
        .order_by(FreezeWindow.starts_at)
        .with_for_update(skip_locked=True)
    )
    return [window for window in running if freezes.state_at(window, at) != window.published_state]
