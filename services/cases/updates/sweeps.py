"""Periodic tasks of case updates."""

from __future__ import annotations

from services.cases.updates import batches
from services.chassis.db.work import Work


def update_cases(work: Work) -> int:
    """Apply the next batch of case updates after a firm rename, merger or caseworker departure."""
    return batches.continue_next(work)
