"""A seminar with a morning and an afternoon slot for different professions."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from services.chassis import clock

MORNING = {
    "starts": "08:00",
    "ends": "11:00",
    "capacity": 100,
    "professions": ["rorlegger", "entreprenor"],
    "programme": [
        {"at": "08:00", "title": "Velkommen", "speaker": "Siri Saksbehandler"},
        {"at": "08:30", "title": "Portalen i teori og praksis", "speaker": ""},
    ],
}
AFTERNOON = {**MORNING, "starts": "12:30", "ends": "15:30", "capacity": 50}
AFTERNOON |= {"professions": ["konsulent"], "programme": []}


def seminar_plan(**own: Any) -> dict[str, Any]:
    """Return a seminar plan dated five weeks ahead, with four weeks to sign up."""
    facts = {
        "title": {"nb": "Fagdag om portalen"},
        "about": {"nb": "Vi går gjennom portalen og svarer på spørsmål."},
        "venue": {"name": "Møterommet ved vannet", "address": "Kaien 1"},
        "day": f"{clock.today() + timedelta(days=35)}",
        "answer_by": f"{clock.today() + timedelta(days=28)}",
        "slots": [MORNING, AFTERNOON],
    }
    return {**facts, **own}
