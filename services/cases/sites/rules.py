"""What counts as nearby, as digging and as a site contact."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import date, timedelta
from itertools import pairwise
from math import cos, hypot, radians
from typing import Any, NamedTuple

from phonenumbers import PhoneNumberFormat, PhoneNumberMatcher, format_number

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.form_check import condition_holds
from services.cases.contract.types.map import Corner
from services.cases.contract.types.sites import SiteContact
from services.chassis.geometry import METRES_PER_DEGREE

RADIUS = 300
"""In metres. Water from a damaged main can surface a street away."""
SURVEY_AGE = timedelta(days=730)
"""How long a survey counts as recent."""
SURVEY_ITEM = "survey"
TRENCH_ITEMS = frozenset({SURVEY_ITEM, "trench_photos", "plug_photo"})
"""The items of `catalogue/documentation.yaml` that are recorded in an open trench."""
USUAL_DURATION, OVERRUN = timedelta(days=30), timedelta(days=14)
"""The assumed length of work without an end date, and how long work may overrun its end date."""


class Nearest(NamedTuple):
    """The point of a site that is nearest to a position."""

    metres: float
    lat: float
    lon: float


def paths_of(case_type: CaseType, form: Mapping[str, Any]) -> list[list[Corner]]:
    """Return a case's drawn routes, and each placed property as a path of one point."""
    routes = [path for field, path in case_type.drawings(dict(form)) if field.type == "line"]
    places = case_type.properties(dict(form))
    return routes + [
        [Corner(lat=each.lat, lon=each.lon)]
        for each in places
        if each.lat is not None and each.lon is not None
    ]


def nearest(at: Corner, paths: Iterable[Sequence[Corner]]) -> Nearest | None:
    """Return the nearest point on the paths, or None if it is beyond `RADIUS`."""
    segments = (each for path in paths for each in pairwise([*path, path[-1]]))
    found = min((_on_segment(at, *segment) for segment in segments), default=None)
    return found if found and found.metres <= RADIUS else None


def _on_segment(at: Corner, start: Corner, end: Corner) -> Nearest:
    """Uses a flat projection, whose error is far below a metre at these distances."""
    narrowing = cos(radians(at.lat))
    x, y = (start.lon - at.lon) * narrowing, start.lat - at.lat
    dx, dy = (end.lon - start.lon) * narrowing, end.lat - start.lat
    share = min(1.0, max(0.0, -(x * dx + y * dy) / (dx * dx + dy * dy))) if dx or dy else 0.0
    metres = hypot(x + share * dx, y + share * dy) * METRES_PER_DEGREE
    return Nearest(metres, start.lat + share * dy, start.lon + share * (end.lon - start.lon))


def needs_trench(case_type: CaseType, form: Mapping[str, Any]) -> bool:
    """Return whether the case's documentation implies digging, which a meter change does not."""
    terms, answers = case_type.definition.work, case_type.visible(dict(form))
    parts = terms.documentation if terms else []
    return any(
        part.code in TRENCH_ITEMS and condition_holds(part.shown_when, answers) for part in parts
    )


def is_planned_for(day: date, form: Mapping[str, Any]) -> bool:
    """Return whether the form's planned dates, with some overrun, include the day."""
    with suppress(KeyError, TypeError, ValueError, OverflowError):
        start, end = date.fromisoformat(form["planned_start"]), form.get("planned_end")
        last = date.fromisoformat(end) if end else start + USUAL_DURATION
        return start <= day and day - OVERRUN <= last
    return False


def contacts_in(texts: Iterable[str]) -> list[SiteContact]:
    """Return the first phone number of each text, named by the rest of it, without repeats."""
    found: dict[str, SiteContact] = {}
    for text in texts:
        if match := next(iter(PhoneNumberMatcher(text, "NO")), None):
            phone = format_number(match.number, PhoneNumberFormat.E164)
            name = " ".join(f"{text[: match.start]} {text[match.end :]}".split()).strip(" ,;:-/")
            found.setdefault(phone, SiteContact(name=name, phone=phone))
    return list(found.values())
