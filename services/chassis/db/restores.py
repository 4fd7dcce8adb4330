"""Queries about past restores: what is paused, which numbers are used up, and the report."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any, get_args

from sqlalchemy import BigInteger, Exists, Select, SQLColumnExpression, exists, func, select, update
from sqlalchemy.orm import Session

from services.chassis.db.cursors import paginate
from services.chassis.db.tables import Restore, RestoreFinding, RestoreTask
from services.chassis.db.work import Work
from services.chassis.messages.restores import (
    READ_BY,
    Finding,
    FindingKind,
    Findings,
    LostPeriod,
    PausedAfterRestore,
    Reviewer,
)

ANNOUNCED_FOR = timedelta(days=7)
PAGE_SIZE = 500


def is_paused(utility: str | SQLColumnExpression[Any], *also: Reviewer) -> Exists:
    """Match while an incomplete restore awaits the review of an administrator, or of `also`."""
    return exists().where(
        RestoreTask.utility == utility,
        RestoreTask.role.in_(["administrator", *also]),
        RestoreTask.done_at.is_(None),
        Restore.id == RestoreTask.restore_id,
        ~Restore.is_complete,
    )


def ensure_not_paused(session: Session, utility: str, *also: Reviewer) -> None:
    """Raises PausedAfterRestore."""
    if session.scalar(select(is_paused(utility, *also))):
        raise PausedAfterRestore(retry_after=600)


def finish_task(work: Work, restore_id: str, role: str, by: str) -> bool:
    """Mark the review by a role at the actor's utility as done. Return False if none is open."""
    task = {"restore_id": restore_id, "utility": work.actor.utility, "role": role, "done_at": None}
    done = update(RestoreTask).filter_by(**task).values(done_at=work.now, done_by=by)
    return work.session.scalar(done.returning(RestoreTask.role)) is not None


def floor(session: Session, series: str) -> int:
    """Return the highest number of a series that may have been issued in a lost period, or 0."""
    return session.scalar(select(func.max(Restore.floors[series].astext.cast(BigInteger)))) or 0


def find_undoing(session: Session, at: datetime) -> Restore | None:
    """Return the restore that undid what was stored at this time, if there is one."""
    return session.scalar(select(Restore).where(Restore.backup_at < at, Restore.at > at).limit(1))


def list_recent(work: Work) -> list[LostPeriod]:
    """Return the periods that the restores of the last days have undone."""
    periods = select(Restore.backup_at, func.max(Restore.at)).group_by(Restore.backup_at)
    recent = periods.where(Restore.at > work.now - ANNOUNCED_FOR).order_by(Restore.backup_at)
    return [LostPeriod(backup_at=start, at=end) for start, end in work.session.execute(recent)]


def select_open_tasks(work: Work) -> Select[str]:
    """Select the restores that one of the actor's roles has yet to review."""
    open_tasks = select(RestoreTask.restore_id).filter_by(utility=work.actor.utility, done_at=None)
    return open_tasks.where(RestoreTask.role.in_(work.actor.roles)).distinct()


def page_findings(work: Work, cursor: str) -> Findings:
    """List the findings at the caller's utility that their roles may read."""
    actor = work.actor
    own = [kind for role, kinds in READ_BY.items() if actor.has(role) for kind in kinds]
    kinds = get_args(FindingKind) if actor.has("administrator") else own
    rows = work.session.scalars(
        select(RestoreFinding)
        .filter_by(utility=actor.utility)
        .where(RestoreFinding.kind.in_(kinds), RestoreFinding.id > cursor)
        .order_by(RestoreFinding.id)
        .limit(PAGE_SIZE + 1)
    ).all()
    shown, following = paginate(rows, PAGE_SIZE, lambda last: last.id)
    items = [Finding.model_validate(row, from_attributes=True) for row in shown]
    return Findings(items=items, next=following)
