"""The life of an incident: what may be done about it, from where, to where."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import get_args

from services.notify.contract.errors import IncidentMovedOn
from services.notify.contract.types.incidents import IncidentState, IncidentStep


@dataclass(frozen=True)
class Step:
    """One step of the work. `optional`: it does not come by itself when nobody names it."""

    sources: tuple[IncidentState, ...]
    target: IncidentState
    optional: bool = False


BEFORE_THE_CREW: tuple[IncidentState, ...] = ("reported", "acknowledged")
"""Who takes a step takes the incident."""
ON_THE_WAY: tuple[IncidentState, ...] = (*BEFORE_THE_CREW, "crew_sent")
BACK: tuple[IncidentState, ...] = ("water_on", "flushing")
"""Water is there again; it may have to be closed once more."""

STEPS: Mapping[IncidentStep, Step] = {
    "send_crew": Step(BEFORE_THE_CREW, "crew_sent"),
    "arrive": Step(ON_THE_WAY, "on_site"),
    "shut_off": Step((*ON_THE_WAY, "on_site", "under_repair", *BACK), "water_off"),
    "start_repair": Step((*ON_THE_WAY, "on_site", "water_off", *BACK), "under_repair"),
    "turn_on": Step(("on_site", "water_off", "under_repair"), "water_on"),
    "flush": Step(("water_on",), "flushing", optional=True),
}
"""In their usual order. Not every incident needs every step, and none has to wait for another."""


def open_steps(state: IncidentState) -> list[IncidentStep]:
    """What may be done next, in the usual order."""
    return [name for name, step in STEPS.items() if state in step.sources]


def next_step(state: IncidentState) -> IncidentStep | None:
    """What usually comes after the state; None when it is to be closed, or is."""
    reached = [step.target for step in STEPS.values()]
    done = reached.index(state) + 1 if state in reached else 0
    later = list(STEPS.items())[done:]
    return next((name for name, step in later if state in step.sources and not step.optional), None)


def furthest(one: IncidentState, other: IncidentState) -> IncidentState:
    """How far the work has come where two reports turn out to be of the same."""
    return max(one, other, key=get_args(IncidentState).index)


def state_after(state: IncidentState, name: IncidentStep) -> IncidentState:
    """Where the step leads; to where one is already when it was taken before.

    Raises IncidentMovedOn.
    """
    step = STEPS[name]
    if state not in (*step.sources, step.target):
        raise IncidentMovedOn(state=state)
    return step.target
