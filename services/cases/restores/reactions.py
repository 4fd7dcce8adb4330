"""The handler that resumes what a restore has paused."""

from __future__ import annotations

from services.chassis.db import restores
from services.chassis.db.work import Work
from services.identity.contract.events.restores import RestoreReviewed


def on_restore_reviewed(event: RestoreReviewed, work: Work) -> None:
    restores.finish_task(work, event.restore_id, event.role, "")
