"""The case lifecycles: which side may perform which transition, and whose turn it is in each
status.
"""

from __future__ import annotations

from dataclasses import replace

from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.types.actions import ActionView
from services.cases.contract.types.enums import Status, WaitingOn
from services.cases.domain.guard_context import GuardContext
from services.cases.domain.guards import first_failing_guard
from services.cases.domain.transitions.appealing import APPEAL_AS_CASE, APPEALABLE, appeal_on_case
from services.cases.domain.transitions.base import (
    APPROVED,
    BUILDING,
    DECIDED,
    HANDLED,
    By,
    LifecycleName,
    Transition,
)
from services.cases.domain.transitions.deciding import DECISION, STATEMENT, delay_transitions
from services.cases.domain.transitions.deficiency import DEFICIENCY, supplement_unrequested
from services.cases.domain.transitions.ending import (
    CLOSE_BUILT,
    LAPSING,
    REOPEN_NOTICE,
    close,
    reopen,
    undo_closing,
)
from services.cases.domain.transitions.intake import APPEAL_GUARDS, intake, reassign, withdraw
from services.cases.domain.transitions.repairing import REPAIR
from services.cases.domain.transitions.revising import EFFECTS, REVERSING
from services.cases.domain.transitions.working import (
    ACCEPTING,
    ACCEPTING_BY_RULE,
    DUTIES,
    REPORTED_DONE,
    WORKING,
)

_CLOSED_OR_WITHDRAWN: tuple[Status, ...] = ("closed", "closed_unanswered", "withdrawn")
_ANSWERED: tuple[Transition, ...] = (
    *intake(),
    *DEFICIENCY,
    *DECISION,
    *appeal_on_case(*APPEALABLE),
    *LAPSING,
    *WORKING,
    *DUTIES,
    *REVERSING,
    *EFFECTS,
    replace(supplement_unrequested(*APPROVED, *BUILDING), beside_appeal=True),
    CLOSE_BUILT,
    *undo_closing(*DECIDED, *BUILDING),
)

LIFECYCLES: dict[LifecycleName, tuple[Transition, ...]] = {
    "decision": (
        *_ANSWERED,
        close(*DECIDED),
        reopen(*_CLOSED_OR_WITHDRAWN, "refused", "dismissed", "lapsed"),
    ),
    "notice": (
        *_ANSWERED,
        ACCEPTING,
        ACCEPTING_BY_RULE,
        *REPORTED_DONE,
        REOPEN_NOTICE,
        close("received", "in_progress", *DECIDED),
        reopen(*_CLOSED_OR_WITHDRAWN, "refused", "dismissed", "lapsed"),
    ),
    "statement": (
        *intake(),
        *DEFICIENCY,
        *STATEMENT,
        close("statement_given"),
        reopen(*_CLOSED_OR_WITHDRAWN, "statement_given"),
        *undo_closing("statement_given"),
    ),
    "appeal": (
        *intake(APPEAL_GUARDS),
        *DEFICIENCY,
        *delay_transitions(*HANDLED),
        *APPEAL_AS_CASE,
        reassign("appealed"),
        withdraw("appealed"),
        reopen(*_CLOSED_OR_WITHDRAWN, "dismissed"),
    ),
}
"""The transitions of each lifecycle that begins with an application, by its name in case types.

The `notice` lifecycle lets the utility acknowledge a case without making a decision.
"""

AUDIENCES: dict[str, By] = {"contractor": "firm", "operator": "staff", "system": "system"}
SIDES: dict[By, WaitingOn] = {"firm": "firm", "staff": "utility", "system": "utility"}


_ALL_LIFECYCLES: dict[LifecycleName, tuple[Transition, ...]] = {**LIFECYCLES, "repair": REPAIR}


def choose(context: GuardContext, action: str, outcome: str = "") -> Transition:
    """Return the transition for an action and outcome, after checking its guards.

    Raises ActionNotOpen if the actor's side has no such transition in this status, or else the
    error of the first failing guard.
    """
    for transition in _transitions_from(context):
        if (transition.action, transition.outcome) == (action, outcome):
            closed = first_failing_guard(transition.guards, context)
            if closed:
                raise closed[1]
            return transition
    raise ActionNotOpen(action=action, status=context.status, reason="status")


def is_open(context: GuardContext, action: str) -> bool:
    """Return whether the actor's side has the action in this status, without checking guards."""
    return any(transition.action == action for transition in _transitions_from(context))


def ensure_open(context: GuardContext, action: str) -> None:
    """Check that an action is allowed before its outcome is known, raising the errors of
    `choose`.
    """
    outcomes = [each.outcome for each in _transitions_from(context) if each.action == action]
    choose(context, action, outcomes[0] if outcomes else "")


def available_actions(context: GuardContext) -> list[ActionView]:
    """Return the actions that the actor's side has in this status, each enabled or with the reason
    it is blocked.
    """
    actions: dict[str, ActionView] = {}
    for transition in _transitions_from(context):
        name, closed = transition.action, first_failing_guard(transition.guards, context)
        if name not in actions or closed is None:
            reason = closed[0] if closed else None
            actions[name] = ActionView(name=name, enabled=closed is None, reason=reason)
    return list(actions.values())


def waiting_on(lifecycle: LifecycleName, status: Status) -> WaitingOn:
    """Return the side that must act next in a status; `nobody` if the case has ended."""
    for transition in _ALL_LIFECYCLES[lifecycle]:
        if status in transition.sources and not transition.optional:
            return SIDES[transition.by]
    return "nobody"


def statuses(lifecycle: LifecycleName) -> set[Status]:
    """Return every status of a lifecycle."""
    transitions = _ALL_LIFECYCLES[lifecycle]
    targets = {each.target for each in transitions if each.target is not None}
    return targets | {status for each in transitions for status in each.sources}


def terminal(lifecycle: LifecycleName) -> set[Status]:
    """Return the statuses in which neither side must act; only optional transitions leave them."""
    return {status for status in statuses(lifecycle) if waiting_on(lifecycle, status) == "nobody"}


def statuses_waiting_on(side: WaitingOn) -> set[Status]:
    """Return the statuses in which the given side must act next; these are the same in every
    lifecycle.
    """
    return {
        status
        for lifecycle in LIFECYCLES
        for status in statuses(lifecycle)
        if waiting_on(lifecycle, status) == side
    }


def _transitions_from(context: GuardContext) -> list[Transition]:
    side = "firm" if context.on_behalf else AUDIENCES.get(context.actor.audience)
    return [
        transition
        for transition in _ALL_LIFECYCLES[context.lifecycle]
        if transition.by == side and _leaves_from(transition, context)
    ]


def _leaves_from(transition: Transition, context: GuardContext) -> bool:
    """Return whether a transition applies in the current status, including work that continues
    during an appeal.
    """
    goes_on = transition.beside_appeal and context.status_before in transition.sources
    return context.status in transition.sources or goes_on
