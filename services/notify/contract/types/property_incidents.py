"""Types for the incidents on one property."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages import Message
from services.notify.contract.types.incidents import IncidentCause, IncidentState

INCIDENT_READER_ROLES = ("duty_officer", "administrator", "auditor")
"""The staff roles that may read incidents."""
IncidentMatch = Literal["number", "case", "address", "position"]
"""What ties an incident to a property, most certain first. `position` means within 25 m."""


class PropertyIncident(Message):
    """An incident on or beside a property, without its reporter."""

    reference: str
    reported_at: datetime
    severity: int
    state: IncidentState
    cause: IncidentCause | None
    place: str
    description: str
    lat: float | None
    lon: float | None
    matched_by: IncidentMatch


class PropertyIncidents(Message):
    """A property's incidents, newest first. A merged report appears as its main incident."""

    items: list[PropertyIncident]
    """At most 200."""
