"""Groups of case statuses shared by several rules."""

from __future__ import annotations

from services.cases.contract.types.enums import Status

ENDED: frozenset[Status] = frozenset(
    {"refused", "dismissed", "closed", "closed_unanswered", "withdrawn", "lapsed"}
)
"""Final statuses. In any other status, a case's firm, zone and names can still change."""

BEING_HANDLED: frozenset[Status] = frozenset(
    {"received", "in_progress", "information_requested", "supplemented", "awaiting_approval"}
)
"""Statuses between receipt and the utility's answer, which count as handling time."""

UNANSWERED: frozenset[Status] = frozenset({"withdrawn", "closed_unanswered"})
"""Statuses that end the handling without an answer from the utility."""
