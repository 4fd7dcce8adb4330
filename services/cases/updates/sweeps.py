"""Periodic tasks of case updates."""

from __future__ import annotations

from services.cases.updates import batches
from services.chassis.db.work import Work


def update_cases(work: Work) -> int:
    """Go on with what a firm's new name, a merger or a caseworker's leaving changes on cases."""
    return batches.continue_next(work)
