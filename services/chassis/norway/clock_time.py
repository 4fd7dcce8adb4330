"""A type for a local time of day without a time zone."""

from __future__ import annotations

from datetime import time
from typing import Annotated

from pydantic import AfterValidator, PlainSerializer, WithJsonSchema
from pydantic_core import PydanticCustomError


def _without_zone(at: time) -> time:
    """Reject a timezone-aware time, which cannot be compared with a naive one."""
    if at.tzinfo is not None:
        raise PydanticCustomError("time_parsing", "A time of day must not have a time zone")
    return at


ClockTime = Annotated[
    time,
    AfterValidator(_without_zone),
    PlainSerializer(lambda at: f"{at:%H:%M}", return_type=str),
    WithJsonSchema({"type": "string", "pattern": "^([01][0-9]|2[0-3]):[0-5][0-9]$"}),
]
"""A local time of day, serialised as `08:00`."""
