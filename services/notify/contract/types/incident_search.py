"""The incidents that a search finds."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages import Message
from services.notify.contract.types.incidents import IncidentState


class FoundIncident(Message):
    """An incident among the hits."""

    reference: str
    reported_at: datetime
    state: IncidentState
    place: str
    description: str


class FoundIncidents(Message):
    """The matching incidents, newest first. A merged report appears as its main incident."""

    items: list[FoundIncident]
