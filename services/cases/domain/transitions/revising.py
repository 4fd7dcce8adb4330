"""Transitions that reverse a decision, release held work, and end or restore a permit."""

from __future__ import annotations

from dataclasses import replace

from services.cases.contract.types.enums import Status
from services.cases.domain.transitions.appealing import APPEALABLE
from services.cases.domain.transitions.base import IN_FORCE, TO_BE_BUILT, Transition


def _by_approver(action: str, sources: tuple[Status, ...], emits: str, guard: str) -> Transition:
    guards = ("is_approver", guard)
    return Transition(action, sources, None, "staff", emits, guards=guards, optional=True)


def _by_system(action: str, sources: tuple[Status, ...], target: Status) -> Transition:
    return Transition(
        action, sources, target, "system", "CaseAffected", optional=True, beside_appeal=True
    )


REVERSING: tuple[Transition, ...] = (
    _by_approver("announce_reversal", APPEALABLE, "ReversalHandled", "decided"),
    _by_approver("drop_reversal", APPEALABLE, "ReversalHandled", "reversal_announced"),
    replace(
        _by_approver("reverse_decision", APPEALABLE, "ReversalHandled", "decided"),
        target="in_progress",
        asks=("left_by_ending",),
        clock="start",
    ),
    Transition(
        "overturn_reversal",
        APPEALABLE,
        "in_progress",
        "system",
        "AppealHandled",
        clock="start",
        optional=True,
    ),
)
"""Forvaltningsloven section 35. While it is appealed, a decision is overturned instead."""

EFFECTS: tuple[Transition, ...] = (
    _by_approver("release_hold", IN_FORCE, "CaseAffected", "held"),
    replace(
        _by_approver("end_permit", IN_FORCE, "CaseAffected", "permit_runs"),
        asks=("left_by_ending",),
    ),
    _by_approver("restore_permit", IN_FORCE, "CaseAffected", "ended_by_staff"),
    _by_system("close_ended", TO_BE_BUILT, "closed"),
    *(replace(_by_system("reopen_ended", ("closed",), x), outcome=x) for x in TO_BE_BUILT),
)
"""The system closes a case whose permit ends before its work is reported, and undoes that."""
