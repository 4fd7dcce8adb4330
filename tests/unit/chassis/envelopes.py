"""Sample events as they arrive from the broker."""

from __future__ import annotations

from services.chassis import clock
from services.chassis.messages import Envelope


def envelope(note: str, sequence: int, then: str = "") -> Envelope:
    """Return the probe service's `NoteWritten`, whose aggregate is the note."""
    return Envelope(
        id=f"{note}{sequence}",
        type="note_written.v1",
        source="probe",
        utility="",
        aggregate=note,
        sequence=sequence,
        at=clock.now(),
        actor={},
        trace="",
        data={"text": note, "then": then},
    )
