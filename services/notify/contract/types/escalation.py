"""Escalation plan types."""

from __future__ import annotations

from pydantic import Field

from services.chassis.messages import Message, version_of
from services.notify.contract.types.on_call import DutyLine


class EscalationStep(Message):
    """One escalation step: page an on-call tier (`line`) and wait `minutes` for an
    acknowledgement.
    """

    line: DutyLine
    calls: bool = True
    """True to call and send an SMS; False for SMS only."""
    minutes: int = Field(ge=1, le=240)


class NewEscalationPlan(Message):
    """The escalation plan of a severity: `steps`, repeated `times`, and then the fallback
    phones.
    """

    severity: int = Field(ge=1, le=4)
    steps: list[EscalationStep] = Field(min_length=1, max_length=10)
    times: int = Field(default=1, ge=1, le=5)


class EscalationPlanView(NewEscalationPlan):
    """The current escalation plan of a severity, with its version."""

    version: str = Field(default_factory=version_of)


class EscalationPlans(Message):
    """One escalation plan per severity, most severe first."""

    items: list[EscalationPlanView]
