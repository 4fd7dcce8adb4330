"""Guard contexts in which every guard passes, and one change that makes each guard fail."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

from services.cases.contract.types.enums import Status
from services.cases.contract.types.forms import FieldProblem
from services.cases.domain.guard_context import FirmRestrictions, GuardContext
from services.cases.domain.transitions.base import By, LifecycleName
from services.chassis.messages import Actor

NOW = datetime(2026, 3, 2, 12, tzinfo=UTC)
HOUR = timedelta(hours=1)

ACTORS: dict[By, Actor] = {
    "firm": Actor(
        audience="contractor",
        user_id="f",
        firm_approved=True,
        roles=frozenset({"firm_admin"}),
        professions=frozenset({"rorlegger"}),
    ),
    "staff": Actor(audience="operator", user_id="s", roles=frozenset({"caseworker", "approver"})),
    "system": Actor.system("cases"),
}


def open_context(lifecycle: LifecycleName, status: Status, by: By) -> GuardContext:
    """Return a context in which only the status can block an action."""
    return GuardContext(
        actor=ACTORS[by],
        at=NOW,
        lifecycle=lifecycle,
        status=status,
        professions=frozenset({"rorlegger"}),
        proposed_by="another",
        expected_by=NOW + HOUR,
        may_appeal=True,
        appeal="in_time",
        appeal_prepared=True,
        closes_after=NOW,
        lapses_at=NOW,
        expires_at=NOW,
        work_follows=True,
        duties_open=True,
        water_left_off=True,
    )


def closed(guard: str, now: GuardContext) -> GuardContext:
    """Return the context with only `guard` failing."""
    actor = now.actor
    changes: dict[str, GuardContext] = {
        "may_write": replace(now, actor=actor.model_copy(update={"roles": frozenset({"reader"})})),
        "may_answer": replace(now, standing="read"),
        "utility_open": _hindered(now, utility_opens_at=NOW + HOUR),
        "may_build": replace(now, standing="read"),
        "checks_documentation": replace(now, actor=_only(actor, "registrar")),
        "is_caseworker": replace(now, actor=_only(actor, "approver")),
        "is_approver": replace(now, actor=_only(actor, "caseworker")),
        "handles_cases": replace(now, actor=_only(actor, "zone_operator")),
        "firm_approved": _hindered(now, firm_stopped=True),
        "profession_allowed": replace(now, professions=frozenset({"entreprenor"})),
        "qualified": replace(now, qualifications=["adk1"]),
        "type_open": replace(now, closes_at=NOW),
        "type_current": replace(now, replaced_by=2),
        "new_cases_open": _hindered(now, frozen_until={"new_cases": NOW + HOUR}),
        "supplements_open": _hindered(now, frozen_until={"supplements": NOW + HOUR}),
        "orders_open": _hindered(now, frozen_until={"orders": NOW + HOUR}),
        "form_complete": replace(
            now, problems=(FieldProblem(field="x", code="required", step="work"),)
        ),
        "not_own_proposal": replace(now, proposed_by=actor.user_id),
        "limit_running": replace(now, expected_by=None),
        "within_a_year": replace(now, is_decision_old=True),
        "closing_announced": replace(now, closes_after=NOW + HOUR),
        "no_time_request": replace(now, time_requested=True),
        "no_open_question": replace(now, question=True),
        "may_appeal": replace(now, may_appeal=False),
        "decided": replace(now, may_appeal=False),
        "appeal_here_alone": replace(now, appeal_case_open=True),
        "appeal_late": replace(now, appeal="in_time"),
        "appeal_here": replace(now, appeal="sent_on"),
        "appeal_admitted": replace(now, appeal="late"),
        "appeal_prepared": replace(now, appeal_prepared=False),
        "appeal_sent_on": replace(now, appeal="admitted"),
        "work_not_started": replace(now, started=True),
        "orders_placed": replace(now, orders_first=True),
        "water_left_off": replace(now, water_left_off=False),
        "work_follows": replace(now, work_follows=False),
        "documentation_unsent": replace(now, documentation_sent=True),
        "documentation_complete": replace(now, documentation_owed=("pressure_test",)),
        "duties_open": replace(now, duties_open=False),
        "lapse_due": replace(now, lapses_at=NOW + HOUR),
        "draft_expired": replace(now, expires_at=NOW + HOUR),
    }
    return changes[guard]


def _hindered(now: GuardContext, **by: Any) -> GuardContext:
    return replace(now, restrictions=FirmRestrictions(**by))


def _only(actor: Actor, role: str) -> Actor:
    return actor.model_copy(update={"roles": frozenset({role})})
