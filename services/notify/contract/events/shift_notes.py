"""Events for shift handover notes."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event


class ShiftNoteWritten(Event):
    """A duty officer wrote a handover note for the next shift."""

    aggregate_kind: ClassVar[str] = "on_call"
    aggregate_field: ClassVar[str] = "utility_id"
    audit_only: ClassVar[bool] = True

    utility_id: str
    by: str
