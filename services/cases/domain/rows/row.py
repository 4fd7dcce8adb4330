"""What a move is: one row of a lifecycle's table."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from services.cases.contract.types.enums import Status

LifecycleName = Literal["decision", "notice", "statement", "appeal"]
"""The name a case type gives."""
By = Literal["firm", "staff", "system"]
Clock = Literal["untouched", "start", "pause", "reset", "resume", "release", "stop"]
"""`start` counts from now, `release` hands the case to somebody outside, `stop` ends the count."""


@dataclass(frozen=True)
class Transition:
    """One move. `outcome` tells apart moves of one action from one status (`minor`, `complete`)."""

    action: str
    sources: tuple[Status, ...]
    target: Status | None
    """None: the status stays, and the move stands in the history."""
    by: By
    emits: str
    """The event of the contract that tells it."""
    guards: tuple[str, ...] = ()
    outcome: str = ""
    clock: Clock = "untouched"
    optional: bool = False
    """A way that may be taken, but that nobody waits for; the case does not wait on its side."""
    internal: bool = False
    """Its facts are the utility's own."""
    beside_appeal: bool = False
    """An appeal does not stop it: it is open as it was before, and so is what it leads to."""


HANDLED: tuple[Status, ...] = ("received", "in_progress", "supplemented")
"""The utility has it and may still ask."""
APPROVED: tuple[Status, ...] = ("approved", "approved_with_conditions")
BUILDING: tuple[Status, ...] = (
    "under_construction",
    "completion_reported",
    "documentation_returned",
)
"""The approved work has begun, and the utility has not yet taken note of its end."""
TO_BE_BUILT: tuple[Status, ...] = (*APPROVED, "under_construction")
"""Approved, and not yet reported as done."""
RESTING: tuple[Status, ...] = ("appealed", "closed")
"""An approval holds, if there was one, and the case itself asks for no more work."""
IN_FORCE: tuple[Status, ...] = (*APPROVED, *BUILDING, *RESTING)
"""An approval holds, if there was one, and with it what it obliges to."""
DECIDED: tuple[Status, ...] = (*APPROVED, "refused", "dismissed")
