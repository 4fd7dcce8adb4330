"""Operations that list the restores, and record their review."""

from __future__ import annotations

from sqlalchemy import select

from services.chassis.db import restores
from services.chassis.db.tables import Restore, RestoreTask
from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.messages.refusal import NothingChanged
from services.identity.contract.events.restores import RestoreReviewed
from services.identity.contract.operations.restores import ListRestores, ReviewRestore
from services.identity.contract.types.restores import Restores, RestoreView, ReviewTask


def list_restores(_request: ListRestores, work: Work) -> Restores:
    tasks: dict[Restore, list[ReviewTask]] = {}
    for restore, task in work.session.execute(
        select(Restore, RestoreTask)
        .join(RestoreTask, RestoreTask.restore_id == Restore.id)
        .where(RestoreTask.utility == work.actor.utility)
        .order_by(Restore.at.desc(), RestoreTask.role.desc())
    ):
        tasks.setdefault(restore, []).append(ReviewTask.model_validate(task, from_attributes=True))
    return Restores(
        items=[
            RestoreView(
                restore_id=x.id,
                backup_at=x.backup_at,
                at=x.at,
                is_complete=x.is_complete,
                tasks=own,
            )
            for x, own in tasks.items()
        ]
    )


def review_restore(request: ReviewRestore, work: Work) -> Nothing:
    work.actor.ensure_role(request.role, "administrator")
    if not restores.finish_task(work, request.restore_id, request.role, work.actor.name):
        raise NothingChanged
    reviewed = request.model_dump(include={"restore_id", "role"})
    work.emit(RestoreReviewed(utility_id=work.actor.utility, **reviewed))
    return Nothing()
