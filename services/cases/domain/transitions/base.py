"""The `Transition` type, and groups of statuses shared by the transition tables."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from services.cases.contract.types.enums import Status

LifecycleName = Literal["decision", "notice", "statement", "appeal", "repair"]
"""Names by which a case type selects its lifecycle."""
EX_OFFICIO: frozenset[LifecycleName] = frozenset({"repair"})
"""The lifecycles of cases that the utility starts itself, without an application."""
By = Literal["firm", "staff", "system"]
Clock = Literal["untouched", "start", "pause", "reset", "resume", "release", "stop"]
"""A transition's effect on the processing clock.

`start` counts from now, `release` hands the case to an outside body, and `stop` ends the count.
"""


@dataclass(frozen=True)
class Transition:
    """One lifecycle transition.

    `outcome` (`minor`, `complete`) distinguishes transitions with the same action and source.
    """

    action: str
    sources: tuple[Status, ...]
    target: Status | None
    """The new status; None leaves the status unchanged but still records the transition in the
    history.
    """
    by: By
    emits: str
    """Name of the contract event that the transition publishes."""
    guards: tuple[str, ...] = ()
    asks: tuple[str, ...] = ()
    """What the user must confirm first; see `case/questions.py`."""
    outcome: str = ""
    clock: Clock = "untouched"
    optional: bool = False
    """Whether the transition is optional, so that the case does not count as waiting on its
    side.
    """
    internal: bool = False
    """Whether its facts are visible to staff only. Firms still see its name, time and author."""
    beside_appeal: bool = False
    """Whether the transition, and those that follow from it, remain available during an appeal."""


HANDLED: tuple[Status, ...] = ("received", "in_progress", "supplemented")
"""Statuses in which the utility is processing a case and may still request information."""
APPROVED: tuple[Status, ...] = ("approved", "approved_with_conditions")
BUILDING: tuple[Status, ...] = (
    "under_construction",
    "completion_reported",
    "documentation_returned",
)
"""Statuses in which the approved work has started and the utility has not yet accepted its
completion.
"""
TO_BE_BUILT: tuple[Status, ...] = (*APPROVED, "under_construction")
"""Statuses of an approved case whose work is not yet reported complete."""
APPEALED_OR_CLOSED: tuple[Status, ...] = ("appealed", "closed")
"""Statuses in which any approval remains valid but the case calls for no further work."""
IN_FORCE: tuple[Status, ...] = (*APPROVED, *BUILDING, *APPEALED_OR_CLOSED)
"""Statuses in which any approval, with its permit obligations, is in force."""
DECIDED: tuple[Status, ...] = (*APPROVED, "refused", "dismissed")
