"""Groups of case statuses shared by several rules."""

from __future__ import annotations

from services.cases.contract.types.enums import Status

ENDED: frozenset[Status] = frozenset(
    {"refused", "dismissed", "closed", "closed_unanswered", "withdrawn", "lapsed"}
)
"""Final statuses. In any other status, a case's firm, zone and names can still change."""
