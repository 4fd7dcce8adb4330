"""The interface through which delivery reports on calls and SMS that are about an incident.

Incidents imports delivery, so delivery cannot import it back. Instead, every process that sends
deliveries calls `register` with the implementation in `incidents.paging` when it starts.
"""

from __future__ import annotations

from typing import Protocol

from services.chassis.db.work import Work
from services.notify.delivery.model.deliveries import Delivery


class PagingHooks(Protocol):
    """Callbacks that connect a delivery's progress to the escalation of its incident.

    Each runs in the caller's transaction with the delivery row already locked. They are called for
    every delivery, including those that are about no incident.
    """

    def is_wanted(self, work: Work, delivery: Delivery) -> bool:
        """Return False if the delivery is a page whose incidents have all been acknowledged."""

    def accepted(self, work: Work, delivery: Delivery) -> None:
        """Record that the provider accepted the delivery."""

    def simulated(self, work: Work, delivery: Delivery) -> None:
        """Record that a delivery in practice mode was completed without contacting a provider."""

    def failed(self, work: Work, delivery: Delivery) -> None:
        """Record that the delivery failed permanently."""

    def call_ended(self, work: Work, delivery: Delivery) -> None:
        """Record that an answered call has ended."""


_hooks: PagingHooks | None = None


def register(implementation: PagingHooks) -> None:
    """Set the paging hooks of this process."""
    global _hooks  # noqa: PLW0603 - set once, when the process starts
    _hooks = implementation


def hooks() -> PagingHooks:
    """Return the registered hooks. Raises RuntimeError if there are none.

    There is deliberately no default: without the hooks, a failed page would not escalate.
    """
    if _hooks is None:
        raise RuntimeError("No paging hooks: call delivery.paging.register(IncidentPaging()) first")
    return _hooks
