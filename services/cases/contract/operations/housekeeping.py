"""Requests for health checks and parked (dead-lettered) events."""

from __future__ import annotations

from services.chassis.messages.holdings import ListHoldingsRequest
from services.chassis.messages.housekeeping import (
    CanaryRequest,
    ListParkedRequest,
    ReplayParkedRequest,
)


class Canary(CanaryRequest):
    """Check that the cases service is consuming and handling requests."""


class ListParked(ListParkedRequest):
    """List the cases service's parked (dead-lettered) events."""


class ReplayParked(ReplayParkedRequest):
    """Retry a parked (dead-lettered) event."""


class ListHoldings(ListHoldingsRequest):
    """List what a person holds in the cases service. Raises RoleMissing."""
