"""Lookups and structural changes in a draft's definition. Changes are made in place."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterable
from itertools import count
from typing import Any

Part = dict[str, Any]
"""A definition or one of its steps, fields, choices or rules."""
CONDITIONS = ("shown_when", "required_when")
DECIDING_TYPES = ("choice", "choices", "yes_no")
"""Field types that a condition can refer to."""
NAME_LENGTH = 40
FIELD_PREFIX = "q_"
"""Separates generated field names from those with a meaning, such as `is_urgent` or `version`."""
_NORWEGIAN_LETTERS = str.maketrans({"æ": "ae", "ø": "o"})


def fields_of(content: Part) -> list[Part]:
    """Return every field in form order."""
    return [field for step in content["steps"] for field in step["fields"]]


def find(parts: Iterable[Part], key: str, value: str) -> Part | None:
    """Return the first part whose `key` has the value."""
    return next((part for part in parts if part[key] == value), None)


def step_of(content: Part, name: str) -> Part | None:
    """Return the step that contains the named field."""
    return next((step for step in content["steps"] if find(step["fields"], "name", name)), None)


def put(part: Part, key: str, value: Any) -> None:
    """Set a key whose default is empty, or remove it if the value is empty."""
    if value is None or value is False or value in ("", [], {}):
        part.pop(key, None)
    else:
        part[key] = value


def name_for(label: str, used: Collection[str], prefix: str = "") -> str:
    """Derive an unused technical name from a label, such as `har_det_overlop`."""
    decomposed = unicodedata.normalize("NFKD", label.lower().translate(_NORWEGIAN_LETTERS))
    words = re.findall("[a-z0-9]+", decomposed.encode("ascii", "ignore").decode())
    stem = prefix + ("_".join(words)[:NAME_LENGTH].rstrip("_") or "x")
    if stem not in used:
        return stem
    return next(name for number in count(2) if (name := f"{stem}_{number}") not in used)


def shift(parts: list[Part], part: Part, by: int) -> bool:
    """Move a part up (-1) or down (1) in its list; return False if it is already at that end."""
    at = parts.index(part)
    if not 0 <= at + by < len(parts):
        return False
    parts.insert(at + by, parts.pop(at))
    return True


def shift_field(content: Part, step: Part, field: Part, by: int) -> None:
    """Move a field up or down, into the adjacent step if it is first or last in its own."""
    steps = content["steps"]
    at = steps.index(step) + by
    if not shift(step["fields"], field, by) and 0 <= at < len(steps):
        step["fields"].remove(field)
        steps[at]["fields"].insert(0 if by > 0 else len(steps[at]["fields"]), field)


def misordered(content: Part) -> tuple[Part, Part] | None:
    """Return the first field that precedes a field that it depends on, and that other field."""
    fields = fields_of(content)
    for at, field in enumerate(fields):
        needed = {name for key in CONDITIONS for name in field.get(key, {})}
        for later in fields[at + 1 :]:
            if later["name"] in needed:
                return field, later
    return None


def has_location(content: Part) -> bool:
    """Return whether the form has the one mandatory property or case field that routing needs."""
    fields = fields_of(content)
    properties = [field for field in fields if field["type"] == "properties"]
    found = properties or [field for field in fields if field["type"] == "case"]
    return len(found) == 1 and bool(found[0].get("required")) and not found[0].get("shown_when")
