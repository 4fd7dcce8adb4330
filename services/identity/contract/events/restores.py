"""Events about restores of a backup."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event
from services.chassis.messages.restores import Reviewer


class RestoreReviewed(Event):
    """A role has reviewed a restore. The administrator's review resumes what was paused."""

    aggregate_kind: ClassVar[str] = "utility"
    aggregate_field: ClassVar[str] = "utility_id"

    utility_id: str
    restore_id: str
    role: Reviewer
