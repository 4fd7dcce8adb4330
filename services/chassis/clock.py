"""The single source of the current time; no other module reads the system clock."""

from __future__ import annotations

import math
import os
import time
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

OSLO = ZoneInfo("Europe/Oslo")
"""The utilities' time zone. Times are stored in UTC and displayed in this zone."""


class ClockOffsetRefused(RuntimeError):
    """CLOCK_OFFSET is set outside the sandbox, or is not a finite number of seconds."""


def now() -> datetime:
    """Return the current time in UTC (timezone-aware), shifted by CLOCK_OFFSET in the sandbox.

    Raises `ClockOffsetRefused` if an offset is set in any other ENVIRONMENT.
    """
    return datetime.now(UTC) + _offset()


def today() -> date:
    """Return the current date in Oslo."""
    return now().astimezone(OSLO).date()


def monotonic() -> float:
    """Return monotonic seconds for measuring durations; CLOCK_OFFSET does not affect it."""
    return time.monotonic()


def _offset() -> timedelta:
    wanted = os.environ.get("CLOCK_OFFSET", "")
    if not wanted:
        return timedelta(0)
    if os.environ.get("ENVIRONMENT") != "sandbox":
        raise ClockOffsetRefused("CLOCK_OFFSET is honoured with ENVIRONMENT=sandbox only")
    try:
        seconds = float(wanted)
    except ValueError:
        seconds = math.nan
    if not math.isfinite(seconds):
        raise ClockOffsetRefused("CLOCK_OFFSET must be a number of seconds")
    return timedelta(seconds=seconds)
