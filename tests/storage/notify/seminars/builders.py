"""Builders for seminars and for the firms that sign up."""

from __future__ import annotations

from datetime import time, timedelta
from typing import Any

from services.chassis import clock
from services.chassis.messages import Actor
from services.notify.contract.operations.seminars import PublishSeminar, WriteSeminar
from services.notify.contract.operations.sign_ups import SignUpForSeminar
from services.notify.contract.types.seminars import SeminarView
from tests.storage.notify.driver import UTILITY, Driver, staff

EDITOR = staff("editor")
DAY = clock.today() + timedelta(days=35)
ANSWER_BY = DAY - timedelta(days=4)


def slot(starts: int = 8, capacity: int = 10, *professions: str) -> dict[str, Any]:
    """Return a three-hour slot."""
    hours = {"starts": time(starts), "ends": time(starts + 3)}
    return {**hours, "capacity": capacity, "professions": list(professions)}


MORNING = slot(8, 10, "rorlegger", "entreprenor")
AFTERNOON = slot(12, 5, "konsulent")


def plan(**own: Any) -> WriteSeminar:
    """Build a seminar with a morning for plumbers and contractors, an afternoon for consultants."""
    facts: dict[str, Any] = {
        "title": {"nb": "Fagdag på Kaien"},
        "about": {"nb": "Om portalen."},
        "venue": {"name": "Møterommet", "address": "Kaien 1"},
        "day": DAY,
        "answer_by": ANSWER_BY,
        "slots": [MORNING, AFTERNOON],
    }
    return WriteSeminar(**{**facts, **own})


def firm(name: str = "muffe", **own: Any) -> Actor:
    """Return an actor for an approved plumbing firm."""
    facts: dict[str, Any] = {
        "audience": "contractor",
        "user_id": f"{name}-leder",
        "name": "Nora",
        "firm_id": name,
        "firm_name": name.title(),
        "firm_approved": True,
        "utility": UTILITY,
        "roles": frozenset({"applicant"}),
        "professions": frozenset({"rorlegger"}),
    }
    return Actor(**{**facts, **own})


def publish(driver: Driver, request: WriteSeminar) -> str:
    """Create and publish a seminar, and return its slug."""
    draft = driver.request(request, EDITOR)
    return driver.request(PublishSeminar(slug=draft.slug), EDITOR).slug


def sign_firm_up(
    driver: Driver, slug: str, headcount: int, name: str = "muffe", number: int = 1, **fields: Any
) -> SeminarView:
    """Sign a firm up, or change its sign-up."""
    return driver.request(
        SignUpForSeminar(slug=slug, slot=number, headcount=headcount, **fields), firm(name)
    )
