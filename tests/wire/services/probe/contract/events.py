"""The events that the probe publishes."""

from typing import ClassVar

from services.chassis.messages import Event


class NoteWritten(Event):
    """A note was stored."""

    aggregate_kind: ClassVar[str] = "note"
    aggregate_field: ClassVar[str] = "text"

    text: str
    then: str = ""


class BellRung(Event):
    """A priority event, handled ahead of `NoteWritten`."""

    aggregate_kind: ClassVar[str] = "bell"
    aggregate_field: ClassVar[str] = "text"

    text: str
