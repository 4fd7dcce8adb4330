"""Transitions for sending and answering deficiency letters, and for closing unanswered cases."""

from __future__ import annotations

from services.cases.contract.types.enums import Status
from services.cases.domain.transitions.base import HANDLED, Clock, Transition


def _request(outcome: str, clock: Clock) -> Transition:
    return Transition(
        "request_information",
        ("in_progress", "supplemented"),
        "information_requested",
        "staff",
        "InformationRequested",
        guards=("is_caseworker",),
        outcome=outcome,
        clock=clock,
    )


def reject_document(*sources: Status) -> Transition:
    """Build the transition by which the system asks the firm to replace an unusable file."""
    return Transition(
        "reject_document",
        sources,
        "information_requested",
        "system",
        "InformationRequested",
        clock="pause",
        optional=True,
    )


def supplement_unrequested(*sources: Status) -> Transition:
    """Build the transition for an unrequested supplement, which does not affect the processing
    clock.
    """
    return Transition(
        "supplement",
        sources,
        None,
        "firm",
        "SupplementSent",
        guards=("may_answer", "firm_approved", "supplements_open"),
        outcome="free",
        optional=True,
    )


def _waive(action: str, *outcomes: tuple[str, Status | None]) -> tuple[Transition, ...]:
    """Build the transitions that waive deficiency items; processing resumes once no item is
    open.
    """
    return tuple(
        Transition(
            action,
            ("information_requested",),
            target,
            "staff",
            "ItemsWaived",
            guards=("is_caseworker",),
            outcome=outcome,
            clock="resume" if target else "untouched",
            optional=True,
        )
        for outcome, target in outcomes
    )


_NOTHING_OPEN: tuple[tuple[str, Status], ...] = (
    ("answered", "supplemented"),
    ("needless", "in_progress"),
)
"""Outcome and next status when no item remains open, depending on whether there are answers to
review.
"""

DEFICIENCY: tuple[Transition, ...] = (
    _request("minor", "pause"),
    _request("major", "reset"),
    reject_document(*HANDLED),
    Transition(
        "reject_document",
        ("information_requested",),
        None,
        "system",
        "InformationRequested",
        optional=True,
    ),
    Transition(
        "supplement",
        ("information_requested",),
        "supplemented",
        "firm",
        "SupplementSent",
        guards=("may_answer", "supplements_open"),  # also if suspended: the deadline runs
        outcome="complete",
        clock="resume",
    ),
    Transition(
        "supplement",
        ("information_requested",),
        None,
        "firm",
        "SupplementSent",
        guards=("may_answer", "supplements_open"),
        outcome="partial",
    ),
    supplement_unrequested("information_requested", *HANDLED),
    Transition(
        "accept_supplement",
        ("supplemented",),
        "in_progress",
        "staff",
        "SupplementAccepted",
        guards=("is_caseworker",),
    ),
    *_waive("waive_items", ("partial", None), *_NOTHING_OPEN),
    *_waive("withdraw_letter", *_NOTHING_OPEN),
    Transition(
        "add_to_letter",
        ("information_requested",),
        None,
        "staff",
        "LetterExtended",
        guards=("is_caseworker",),
        optional=True,
    ),
    Transition(
        "set_answer_date",
        ("information_requested",),
        None,
        "staff",
        "AnswerDateSet",
        guards=("is_caseworker",),
        optional=True,
    ),
    Transition(
        "remind",
        ("information_requested",),
        None,
        "system",
        "LetterReminded",
        optional=True,
    ),
    Transition(
        "close_unanswered",
        ("information_requested",),
        "closed_unanswered",
        "staff",
        "CaseClosedUnanswered",
        guards=("handles_cases", "no_time_request", "no_open_question", "closing_announced"),
        clock="stop",
        optional=True,
    ),
)
