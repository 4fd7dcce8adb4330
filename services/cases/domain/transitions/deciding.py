"""Transitions for decisions (with four-eyes approval), statements and deadline extensions."""

from __future__ import annotations

from services.cases.contract.types.enums import Status
from services.cases.domain.transitions.base import BUILDING, DECIDED, HANDLED, Transition
from services.cases.domain.transitions.deficiency import reject_document, supplement_unrequested
from services.cases.domain.transitions.intake import cancel_registration, reassign, withdraw


def delay_transitions(*sources: Status) -> tuple[Transition, ...]:
    """Build the transitions that extend the processing deadline or send an interim answer."""
    return (
        Transition(
            "extend",
            sources,
            None,
            "staff",
            "CaseExtended",
            guards=("handles_cases", "limit_running"),
            optional=True,
        ),
        Transition("answer_interim", sources, None, "system", "InterimAnswerGiven", optional=True),
    )


def _decide(target: Status) -> Transition:
    return Transition(
        "decide",
        ("awaiting_approval",),
        target,
        "staff",
        "DecisionRecorded",
        guards=("is_approver", "not_own_proposal"),
        asks=("objections", "open_question"),
        outcome=target,
        clock="stop",
    )


DECISION: tuple[Transition, ...] = (
    reassign("awaiting_approval", *DECIDED, *BUILDING, "appealed"),
    Transition(
        "propose_decision",
        ("in_progress",),
        "awaiting_approval",
        "staff",
        "DecisionProposed",
        guards=("is_caseworker",),
        asks=("objections", "open_question", "approvers"),
        internal=True,
    ),
    Transition(
        "decline_proposal",
        ("awaiting_approval",),
        "in_progress",
        "staff",
        "ProposalDeclined",
        guards=("is_approver",),
        internal=True,
    ),
    Transition(
        "take_back_proposal",
        ("awaiting_approval",),
        "in_progress",
        "staff",
        "ProposalTakenBack",
        guards=("is_caseworker",),
        optional=True,
        internal=True,
    ),
    *(_decide(target) for target in DECIDED),
    Transition(
        "correct_decision",
        (*DECIDED, *BUILDING, "closed"),
        None,
        "staff",
        "DecisionCorrected",
        guards=("is_approver", "decided"),
        optional=True,
    ),
    reject_document("awaiting_approval"),
    supplement_unrequested("awaiting_approval"),
    *delay_transitions(*HANDLED, "awaiting_approval"),
    withdraw("awaiting_approval"),
    cancel_registration("awaiting_approval"),
)

STATEMENT: tuple[Transition, ...] = (
    Transition(
        "answer_statement",
        ("in_progress",),
        "statement_given",
        "staff",
        "StatementGiven",
        guards=("handles_cases",),
        asks=("objections", "open_question"),
        clock="stop",
    ),
    reassign("statement_given"),
    *delay_transitions(*HANDLED),
)
