"""Transitions for closing, lapsing and reopening a case."""

from __future__ import annotations

from dataclasses import replace

from services.cases.contract.types.enums import Status
from services.cases.domain.transitions.base import APPROVED, BUILDING, DECIDED, Transition


def close(*sources: Status) -> Transition:
    """Build the transition that closes a case from the given statuses."""
    return Transition(
        "close",
        sources,
        "closed",
        "staff",
        "CaseClosed",
        guards=("handles_cases",),
        asks=("objections", "left_by_closing", "open_question"),
        clock="stop",
        optional=True,
    )


CLOSE_BUILT = replace(close(*BUILDING), guards=("handles_cases", "documentation_complete"))
"""Closing a case whose work has started, which requires complete documentation, including the
decision's conditions.
"""


def reopen(*sources: Status) -> Transition:
    """Build the transition by which a manager reopens a case for new processing; firms cannot
    reopen.
    """
    return Transition(
        "reopen",
        sources,
        "in_progress",
        "staff",
        "CaseReopened",
        guards=("is_approver",),
        clock="start",
        optional=True,
    )


REOPEN_NOTICE = replace(
    reopen("approved", "closed"), action="reopen_notice", guards=("handles_cases", "only_accepted")
)
"""Undoing a mistaken acceptance, which needs the same role as accepting."""

ANSWERED: tuple[Status, ...] = (*DECIDED, *BUILDING, "statement_given")
"""Statuses that a decided or answered case can have had before it was closed."""


def undo_closing(*statuses: Status) -> tuple[Transition, ...]:
    """Build the transitions that restore a wrongly closed case to its earlier status, with its
    decision intact.
    """
    guards = ("is_approver", "not_closed_by_ending")
    return tuple(
        replace(reopen("closed"), target=status, outcome=status, clock="untouched", guards=guards)
        for status in statuses
    )


LAPSING: tuple[Transition, ...] = (
    Transition(
        "warn_of_lapse",
        APPROVED,
        None,
        "system",
        "LapseWarned",
        guards=("work_not_started",),
        optional=True,
    ),
    Transition(
        "lapse",
        APPROVED,
        "lapsed",
        "system",
        "CaseLapsed",
        guards=("work_not_started", "lapse_due"),
        clock="stop",
        optional=True,
    ),
)
"""Transitions for an approval that lapses after three years unused (plan- og bygningsloven section
21-9).
"""
