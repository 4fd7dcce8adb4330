"""Parses and formats the text areas of the order rules form.

Each line holds one time window, one date that is closed for orders, or one crew.
"""

from __future__ import annotations

from collections.abc import Iterable

from services.cases.contract.types.orders import Crew, Hours
from services.chassis.messages import FieldError, InvalidRequest


def windows_as_lines(windows: Iterable[Hours]) -> str:
    """Format time windows as `08:00-10:00`, one per line."""
    return "\n".join(f"{each.from_:%H:%M}-{each.to:%H:%M}" for each in windows)


def windows(text: str) -> list[dict[str, str]]:
    """Parse time windows into request fields, leaving validation to the contract."""
    lines = (line.replace("–", "-").partition("-") for line in _lines(text))
    return [{"from": begins.strip(), "to": ends.strip()} for begins, _, ends in lines]


def crews_as_lines(crews: Iterable[Crew]) -> str:
    """Format crews as `sentrum, 1, Lag 1`, followed by their order kinds if restricted."""
    return "\n".join(", ".join([crew.zone, crew.code, crew.name, *crew.kinds]) for crew in crews)


def crews(text: str) -> list[dict[str, object]]:
    """Parse crews into request fields. Raises InvalidRequest for a line without a name."""
    found: list[dict[str, object]] = []
    for line in _lines(text):
        parts = [part.strip() for part in line.split(",")]
        if len(parts) < 3:
            raise InvalidRequest(errors=[FieldError(field="crews", code="three_parts")])
        zone, code, name, *kinds = parts
        found.append({"zone": zone, "code": code, "name": name, "kinds": kinds})
    return found


def days(text: str) -> list[str]:
    """Return the dates that are closed for orders, one per non-empty line."""
    return _lines(text)


def _lines(text: str) -> list[str]:
    return [line.strip() for line in text.splitlines() if line.strip()]
