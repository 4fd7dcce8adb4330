"""Restores of a backup, and their review."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages import Message
from services.chassis.messages.restores import LostPeriod, Reviewer


class ReviewTask(Message):
    """One role's review of a restore."""

    role: Reviewer
    done_at: datetime | None
    done_by: str


class RestoreView(LostPeriod):
    """A restore of a backup."""

    restore_id: str
    is_complete: bool
    """False if the portal could not read all that had changed since the backup. Keys, webhooks and
    the public journal are then paused until the administrator's review.
    """
    tasks: list[ReviewTask]


class Restores(Message):
    """A utility's restores, newest first."""

    items: list[RestoreView]
