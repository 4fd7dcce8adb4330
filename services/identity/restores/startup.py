"""The task that applies a restore before the service accepts calls."""

from __future__ import annotations

from typing import get_args

from sqlalchemy import select

from services.chassis.db import restoring
from services.chassis.db.restoring import Restoring
from services.chassis.db.work import Work
from services.chassis.messages.restores import Reviewer
from services.identity.model.firms import Utility
from services.identity.restores import access, firms, people


def apply_restores(work: Work) -> int:
    return restoring.apply(
        work,
        lambda: work.session.scalars(select(Utility.utility).filter_by(training=False)).all(),
        access.end_logins,
        access.end_invitations,
        access.end_keys,
        firms.apply,
        people.apply,
        _announce,
    )


def _announce(restored: Restoring) -> None:
    restore = restored.restore
    restored.add_tasks(*get_args(Reviewer))
    facts = {"backup_at": restore.backup_at.isoformat(), "is_complete": restore.is_complete}
    for utility in restored.utilities:
        restored.at(utility).record("backup_restored", chain=f"utility:{utility}", facts=facts)
