"""Escalation rules: which phone an unacknowledged incident pages next, how, and when."""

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
"""The default time to acknowledge before the next person is paged, by severity (1 is highest)."""
CRITICAL = 1
LONGEST_CRITICAL = timedelta(minutes=15)
"""The longest wait that a plan may set for a step of a critical incident."""
AFTER_A_CALL = timedelta(seconds=30)
"""How soon a critical incident escalates after a call ends without an acknowledgement."""
MAX_EARLY_STEPS = 12
"""The number of steps that escalate early when a phone is not reached.

Later steps wait their full time, so that busy phones do not use up all steps within minutes.
"""
MAX_STEPS = 96
"""The number of escalation steps after which paging stops. The incident stays in the list."""
NO_PHONE_RETRY = timedelta(minutes=1)
"""The retry interval when the utility has no phone to page."""


@dataclass(frozen=True)
class Step:
    """One step of an escalation plan: page an on-call tier and wait for an acknowledgement."""

    line: Line
    calls: bool
    """True to call and send an SMS; False for SMS only."""
    wait: timedelta


@dataclass(frozen=True)
class Plan:
    """An escalation plan: `steps`, repeated `times`, before the fallback phones are called."""

    steps: tuple[Step, ...]
    times: int = 1


@dataclass(frozen=True)
class EscalationStep:
    """An escalation step resolved to a phone number, with its time to acknowledge."""

    phone: str
    calls: bool
    wait: timedelta


def default_plan(severity: int) -> Plan:
    """Return the default plan, which calls each on-call tier in turn."""
    return Plan(tuple(Step(line, calls=True, wait=ESCALATE_AFTER[severity]) for line in LINES))


def escalation_steps(
    plan: Plan, on_call: Mapping[Line, str], phones: Sequence[str]
) -> list[EscalationStep]:
    """Return one escalation sequence: the plan's steps, then each fallback phone.

    `on_call` maps tiers to phones; unstaffed tiers are skipped. Without fallback phones, the tiers
    that the plan omits are called instead.
    """
    known = [step for step in plan.steps if step.line in on_call]
    steps = [
        EscalationStep(on_call[step.line], step.calls, step.wait) for step in known
    ] * plan.times
    paged = {ring.phone for ring in steps}
    others = [phone for phone in phones or on_call.values() if phone not in paged]
    return [
        *steps,
        *(EscalationStep(phone, calls=True, wait=plan.steps[-1].wait) for phone in others),
    ]


def step_at(round_: Sequence[EscalationStep], step: int) -> EscalationStep | None:
    """Return step number `step` (from 0), cycling; None if there are no phones or `MAX_STEPS` is
    reached.
    """
    if not round_ or step >= MAX_STEPS:
        return None
    return round_[step % len(round_)]
