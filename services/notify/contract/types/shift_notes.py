"""Types for shift handover notes."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages import Message


class ShiftNote(Message):
    """A handover note written at the end of a shift."""

    at: datetime
    by: str
    text: str


class ShiftNotes(Message):
    """Handover notes, newest first."""

    items: list[ShiftNote]
