"""The task that applies a restore before the service accepts calls."""

from __future__ import annotations

from sqlalchemy import select

from services.chassis.db import restoring
from services.chassis.db.work import Work
from services.documents.model import Utility
from services.documents.restores import numbers, protections


def apply_restores(work: Work) -> int:
    return restoring.apply(
        work,
        lambda: work.session.scalars(select(Utility.utility_id)).all(),
        numbers.skip_running_numbers,
        numbers.skip_request_numbers,
        protections.restrict_public_journal,
        protections.correct_entries,
        protections.shield,
        numbers.skip_entry_numbers,
        protections.dispose,
        lambda restored: restored.add_tasks("administrator", "archivist"),
    )
