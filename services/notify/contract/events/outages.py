"""Outage events."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar, Literal

from services.chassis.messages import Event


class OutageFactRecorded(Event):
    """The water of an incident's outage was shut off or turned on, or that was undone."""

    aggregate_kind: ClassVar[str] = "outage"
    aggregate_field: ClassVar[str] = "outage_id"
    audited: ClassVar[bool] = False

    outage_id: str
    kind: Literal["off", "on", "undone"]
    at: datetime
    incidents: list[str]
    """The references of the incidents that refer to the outage, and of those merged with them."""
