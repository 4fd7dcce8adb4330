"""Transitions for submitting, receiving, assigning and withdrawing a case."""

from __future__ import annotations

from services.cases.contract.types.enums import Status
from services.cases.domain.transitions.base import Transition

OPEN: tuple[Status, ...] = (
    "draft",
    "submitted",
    "received",
    "in_progress",
    "information_requested",
    "supplemented",
)
SUBMIT_GUARDS = (
    "may_write",
    "firm_approved",
    "profession_allowed",
    "qualified",
    "utility_open",
    "type_open",
    "type_current",
    "new_cases_open",
    "form_complete",
)
APPEAL_GUARDS = tuple(guard for guard in SUBMIT_GUARDS if guard != "new_cases_open")
"""Guards for submitting an appeal, which a freeze never blocks."""


def intake(guards: tuple[str, ...] = SUBMIT_GUARDS) -> tuple[Transition, ...]:
    """Build the intake transitions: submit, automatic receipt, assign, withdraw, and expiry of
    inactive drafts.
    """
    return (
        Transition("submit", ("draft",), "submitted", "firm", "CaseSubmitted", guards=guards),
        Transition("receive", ("submitted",), "received", "system", "CaseReceived", clock="start"),
        Transition(
            "assign",
            ("received",),
            "in_progress",
            "staff",
            "CaseAssigned",
            guards=("is_caseworker",),
        ),
        reassign("in_progress", "information_requested", "supplemented"),
        withdraw(*OPEN),
        cancel_registration("received", "in_progress", "information_requested", "supplemented"),
        Transition(
            "expire",
            ("draft",),
            "withdrawn",
            "system",
            "DraftExpired",
            guards=("draft_expired",),
            optional=True,
        ),
    )


def reassign(*sources: Status) -> Transition:
    """Build the transition that reassigns a case without changing its status."""
    return Transition(
        "assign", sources, None, "staff", "CaseAssigned", guards=("is_caseworker",), optional=True
    )


def withdraw(*sources: Status) -> Transition:
    """Build the transition by which a firm withdraws its case."""
    return Transition(
        "withdraw",
        sources,
        "withdrawn",
        "firm",
        "CaseWithdrawn",
        guards=("may_write",),
        clock="stop",
        optional=True,
    )


def cancel_registration(*sources: Status) -> Transition:
    """Build the transition by which staff cancel a person's case that should not exist."""
    return Transition(
        "cancel_registration",
        sources,
        "withdrawn",
        "staff",
        "CaseWithdrawn",
        guards=("handles_cases", "is_persons", "never_decided"),
        clock="stop",
        optional=True,
        internal=True,
    )
