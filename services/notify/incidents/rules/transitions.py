"""The incident state machine: the handling steps and their source and target states."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import get_args

from services.notify.contract.errors import IncidentMovedOn
from services.notify.contract.types.incidents import IncidentState, IncidentStep


@dataclass(frozen=True)
class Step:
    """A handling step. An `optional` step is never suggested as the next one."""

    sources: tuple[IncidentState, ...]
    target: IncidentState
    optional: bool = False


BEFORE_THE_CREW: tuple[IncidentState, ...] = ("reported", "acknowledged")
"""The states before a crew is sent. Recording a step also acknowledges the incident."""
ON_THE_WAY: tuple[IncidentState, ...] = (*BEFORE_THE_CREW, "crew_sent")
BACK: tuple[IncidentState, ...] = ("water_on", "flushing")
"""The states in which the water is back on but may have to be shut off again."""

STEPS: Mapping[IncidentStep, Step] = {
    "send_crew": Step(BEFORE_THE_CREW, "crew_sent"),
    "arrive": Step(ON_THE_WAY, "on_site"),
    "shut_off": Step((*ON_THE_WAY, "on_site", "under_repair", *BACK), "water_off"),
    "start_repair": Step((*ON_THE_WAY, "on_site", "water_off", *BACK), "under_repair"),
    "turn_on": Step(("on_site", "water_off", "under_repair"), "water_on"),
    "flush": Step(("water_on",), "flushing", optional=True),
}
"""The handling steps in their usual order. Steps may be skipped."""


def open_steps(state: IncidentState) -> list[IncidentStep]:
    """Return the steps that are allowed from `state`, in their usual order."""
    return [name for name, step in STEPS.items() if state in step.sources]


def next_step(state: IncidentState) -> IncidentStep | None:
    """Return the suggested next step, or None if the incident is closed or ready to be closed."""
    reached = [step.target for step in STEPS.values()]
    done = reached.index(state) + 1 if state in reached else 0
    later = list(STEPS.items())[done:]
    return next((name for name, step in later if state in step.sources and not step.optional), None)


def furthest(one: IncidentState, other: IncidentState) -> IncidentState:
    """Return the more advanced of two states, for merging incidents."""
    return max(one, other, key=get_args(IncidentState).index)


def state_after(state: IncidentState, name: IncidentStep) -> IncidentState:
    """Return the step's target state. Repeating the latest step is allowed.

    Raises IncidentMovedOn if the step is not allowed from `state`.
    """
    step = STEPS[name]
    if state not in (*step.sources, step.target):
        raise IncidentMovedOn(state=state)
    return step.target
