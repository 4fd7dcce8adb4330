"""Whom an unacknowledged incident rings next, how, and when."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta

from services.notify.on_call.rules.roster import LINES, Line

ESCALATE_AFTER = {
    1: timedelta(minutes=5),
    2: timedelta(minutes=15),
    3: timedelta(minutes=60),
    4: timedelta(minutes=60),
}
"""By severity, 1 the gravest: how long one person has before the next is rung, unless the utility
has a plan of its own."""
CRITICAL = 1
LONGEST_CRITICAL = timedelta(minutes=15)
"""More than that nobody may have for a critical incident, whatever the utility's plan says."""
AFTER_A_CALL = timedelta(seconds=30)
"""A critical incident waits no longer once a call about it has ended and nobody took it."""
MOST_HURRIED = 12
"""So many rings come early when a phone is not reached; then each has its whole time, so that busy
lines do not use up a night's rings in minutes."""
MOST_STEPS = 96
"""After so many rings the incident only stands in the duty centre's list."""
NOBODY_YET = timedelta(minutes=1)
"""With nobody to ring: how often to look whether there is somebody."""


@dataclass(frozen=True)
class Step:
    """Tell whoever has the line, and wait for an answer."""

    line: Line
    calls: bool
    """Called and texted; otherwise only texted."""
    wait: timedelta


@dataclass(frozen=True)
class Plan:
    """Steps that are gone through so many times before the phones kept for the worst are rung."""

    steps: tuple[Step, ...]
    times: int = 1


@dataclass(frozen=True)
class Ring:
    """One phone that is told, and how long it has to answer."""

    phone: str
    calls: bool
    wait: timedelta


def usual_plan(severity: int) -> Plan:
    """Every line is called in turn: for a utility that has no plan of its own."""
    return Plan(tuple(Step(line, calls=True, wait=ESCALATE_AFTER[severity]) for line in LINES))


def rings(plan: Plan, on_call: Mapping[Line, str], phones: Sequence[str]) -> list[Ring]:
    """One round: the plan's steps for those on call, then the other phones one by one.

    `on_call` has the phone of each line; a line nobody has is passed over. Without other phones
    those on call whom the plan leaves out are rung.
    """
    known = [step for step in plan.steps if step.line in on_call]
    steps = [Ring(on_call[step.line], step.calls, step.wait) for step in known] * plan.times
    told = {ring.phone for ring in steps}
    others = [phone for phone in phones or on_call.values() if phone not in told]
    return [*steps, *(Ring(phone, calls=True, wait=plan.steps[-1].wait) for phone in others)]


def ring_at(round_: Sequence[Ring], step: int) -> Ring | None:
    """The ring of a step (0 is the first), round and round; None when there is nobody to ring."""
    if not round_ or step >= MOST_STEPS:
        return None
    return round_[step % len(round_)]
