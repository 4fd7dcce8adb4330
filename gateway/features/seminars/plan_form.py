"""Parses and formats the seminar planning form."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from gateway.ui.forms import PostedForm
from gateway.ui.positions import read_position
from services.notify.contract.types.seminars import ProgrammeItem

MAX_SLOTS = 8
_PARTS = ("at", "title", "speaker")
FIELDS = {f"slots.{place}.programme": f"slots.{place}.programme" for place in range(MAX_SLOTS)}
"""Maps errors on any programme item to the text area that holds the time slot's programme."""


def read_plan(form: PostedForm) -> dict[str, Any]:
    """Convert the seminar form to `WriteSeminar` fields."""
    lat, lon = read_position(form.text("position")) or (form.text("position") or None, None)
    slots = [_slot(form, f"slots.{place}.") for place in range(MAX_SLOTS)]
    while len(slots) > 1 and not any(slots[-1].values()):
        slots.pop()
    return {
        "title": form.translations("title"),
        "about": form.translations("about"),
        "venue": {**form.texts("name", "address", prefix="venue."), "lat": lat, "lon": lon},
        "day": form.text("day") or None,
        "answer_by": form.text("answer_by") or None,
        "slots": slots,
    }


def _slot(form: PostedForm, prefix: str) -> dict[str, Any]:
    return {
        "starts": form.text(f"{prefix}starts") or None,
        "ends": form.text(f"{prefix}ends") or None,
        "capacity": form.number(f"{prefix}capacity"),
        "professions": form.all(f"{prefix}professions"),
        "programme": read_programme(form.text(f"{prefix}programme")),
    }


def read_programme(text: str) -> list[dict[str, str]]:
    """Parse a programme with one item per line: time, title, speaker, split by `;` or tabs."""
    lines = (line.replace("\t", ";").split(";", 2) for line in text.splitlines() if line.strip())
    items = [dict(zip(_PARTS, line, strict=False)) for line in lines]
    return [{**item, "at": _as_clock(item["at"])} for item in items]


def write_programme(items: Iterable[ProgrammeItem]) -> str:
    """Format a programme for the form, one item per line."""
    lines = ((f"{item.at:%H:%M}", item.title, item.speaker) for item in items)
    return "\n".join("; ".join(filter(None, line)) for line in lines)


def _as_clock(time: str) -> str:
    """Normalise a time such as `8.30` to `08:30`."""
    return time.strip().replace(".", ":").zfill(len("08:30"))
