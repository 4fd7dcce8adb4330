"""Answers of a meter replacement."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from services.chassis import clock


def day(days: int) -> str:
    """Return the date `days` from today."""
    return (clock.today() + timedelta(days=days)).isoformat()


def swap(old: str = "68123456", new: str | None = "77004521", **changes: Any) -> dict[str, Any]:
    """Return the answers of a replacement that was done yesterday."""
    return {
        "meter_work": "replace",
        "replace_reason": "age",
        "old_meter_number": old,
        "old_meter_reading": 1234,
        "new_meter_number": new,
        "handed_out_on": day(-2),
        "fitted_on": day(-1),
        "photos": ["gammel.jpg", "ny.jpg"],
        **changes,
    }
