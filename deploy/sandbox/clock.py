"""The sandbox's clock, which ignores the portal's CLOCK_OFFSET."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

NORWAY = ZoneInfo("Europe/Oslo")


def now() -> datetime:
    """Return the current time in UTC."""
    return datetime.now(UTC)
