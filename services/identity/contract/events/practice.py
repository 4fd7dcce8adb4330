"""Practice sandbox events."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event


class PracticeErased(Event):
    """A practice sandbox has expired; consumers must delete all data of its utility."""

    aggregate_kind: ClassVar[str] = "utility"
    aggregate_field: ClassVar[str] = "utility_id"

    utility_id: str
