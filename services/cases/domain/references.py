"""Rules for which cases another case may refer to, in order to supplement, revise or appeal
them.
"""

from __future__ import annotations

from services.cases.contract.types.enums import Referable, Status
from services.cases.domain.transitions import base

APPROVED: frozenset[Status] = frozenset({*base.APPROVED, *base.BUILDING})
"""Statuses of an approved case whose work the utility has not yet accepted."""
HANDLED: frozenset[Status] = frozenset(
    {
        "submitted",
        "received",
        "in_progress",
        "information_requested",
        "supplemented",
        "awaiting_approval",
        "appealed",
    }
)
REFERABLE: dict[Referable, frozenset[Status]] = {
    "open": HANDLED | APPROVED,
    "approved": APPROVED,
    "decided": APPROVED | {"refused", "dismissed"},
    "permit": APPROVED | {"closed", "appealed"},
}
"""Statuses that satisfy each `refers_to` value.

A statement is only advice, so it cannot be revised or appealed.
"""


def can_be_referred_to(status: Status, wanted: Referable, *, may_be_appealed: bool) -> bool:
    """Return whether a case in this status may be referred to.

    A closed case with an appealable decision counts as decided, since its appeal period may still
    run. So does a repair order that has been issued.
    """
    if wanted == "decided" and status in ("closed", "in_progress"):
        return may_be_appealed
    return status in REFERABLE[wanted]
