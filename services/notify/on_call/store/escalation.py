"""Queries for escalation plans and the phone sequences that they produce."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.notify.directory import store as contacts
from services.notify.on_call.model import EscalationPlan
from services.notify.on_call.rules.escalation import (
    ESCALATE_AFTER,
    EscalationStep,
    Plan,
    Step,
    default_plan,
    escalation_steps,
)
from services.notify.on_call.store import phones as on_call
from services.notify.on_call.store import roster


def rounds(
    session: Session, utilities: Iterable[str], at: datetime
) -> dict[tuple[str, int], list[EscalationStep]]:
    """Return the escalation sequence at `at` for each utility and severity."""
    found = {}
    for utility in utilities:
        mobiles = contacts.mobiles_on_duty(session, utility)
        phones = roster.roster(session, utility, at).phones(at, mobiles)
        others = on_call.phones(session, utility)
        for severity, plan in plans(session, utility).items():
            found[utility, severity] = escalation_steps(plan, phones, others)
    return found


def phone_counts(session: Session, utility: str, at: datetime) -> dict[int, int]:
    """Return how many different phones an escalation at `at` reaches, by severity."""
    found = rounds(session, [utility], at).items()
    return {severity: len({step.phone for step in steps}) for (_, severity), steps in found}


def plans(session: Session, utility: str) -> dict[int, Plan]:
    """Return the plan for each severity: the utility's own, or else the default."""
    chosen = select(EscalationPlan).where(EscalationPlan.utility == utility)
    own = {row.severity: _read(row) for row in session.scalars(chosen)}
    return {severity: default_plan(severity) for severity in ESCALATE_AFTER} | own


def set_plan(session: Session, utility: str, severity: int, plan: Plan) -> None:
    steps: list[Any] = [
        {"line": step.line, "calls": step.calls, "minutes": step.wait // timedelta(minutes=1)}
        for step in plan.steps
    ]
    chosen = EscalationPlan(utility=utility, severity=severity, steps=steps, times=plan.times)
    session.merge(chosen)


def _read(row: EscalationPlan) -> Plan:
    steps = (
        Step(step["line"], step["calls"], timedelta(minutes=step["minutes"])) for step in row.steps
    )
    return Plan(tuple(steps), row.times)
