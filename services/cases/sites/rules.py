"""What counts as nearby, as digging and as a site contact."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import date, timedelta
from typing import Any

from phonenumbers import PhoneNumberFormat, PhoneNumberMatcher, format_number

from services.cases.catalogue.approval import approval_of, work_for
from services.cases.catalogue.case_type import CaseType
from services.cases.contract.types.map import Corner
from services.cases.contract.types.sites import SiteContact
from services.cases.domain.paths import Nearest, nearest_point

RADIUS = 300
"""In metres. Water from a damaged main can surface a street away."""
SURVEY_AGE = timedelta(days=730)
"""How long a survey counts as recent."""
SURVEY_ITEM = "survey"
TRENCH_ITEMS = frozenset({SURVEY_ITEM, "trench_photos", "plug_photo"})
"""The items of `catalogue/documentation.yaml` that are recorded in an open trench."""
USUAL_DURATION, OVERRUN = timedelta(days=30), timedelta(days=14)
"""The assumed length of work without an end date, and how long work may overrun its end date."""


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
    found = nearest_point(at, paths)
    return found if found and found.metres <= RADIUS else None


def needs_trench(case_type: CaseType, form: Mapping[str, Any]) -> bool:
    """Return whether the case's documentation implies digging, which a meter change does not."""
    answers, work = dict(form), case_type.definition.work
    approval = approval_of(case_type, answers, work)
    if not (work and approval and approval.has_work):
        return False
    return any(x.code in TRENCH_ITEMS for x in work_for(case_type, answers, work).documentation)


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
