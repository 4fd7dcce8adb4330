"""Requests for the health check and for parked (failed) events."""

from __future__ import annotations

from services.chassis.messages.holdings import ListHoldingsRequest
from services.chassis.messages.housekeeping import (
    CanaryRequest,
    ListParkedRequest,
    ReplayParkedRequest,
)


class Canary(CanaryRequest):
    """Check that the identity service is consuming and processing requests."""


class ListParked(ListParkedRequest):
    """List the events that the identity service parked after failing to handle them."""


class ReplayParked(ReplayParkedRequest):
    """Retry a parked event."""


class ListHoldings(ListHoldingsRequest):
    """List what a person holds in the identity service. Raises RoleMissing."""
