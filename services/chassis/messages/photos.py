"""Photo metadata."""

from __future__ import annotations

from datetime import datetime

from pydantic import Field

from services.chassis.messages.wire import Message
from services.chassis.norway import Latitude, Longitude


class Taken(Message):
    """A photo's time and position, sent separately as browsers strip them from the file."""

    at: datetime | None = None
    lat: Latitude | None = None
    lon: Longitude | None = None
    accuracy: float | None = Field(default=None, ge=0, allow_inf_nan=False)
    """Accuracy of the position, in metres."""
