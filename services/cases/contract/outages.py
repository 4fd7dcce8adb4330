"""The one derivation of an outage's phase from its facts, which cases and notify both use."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Literal, Protocol

from services.cases.contract.types.enums import OrderStatus

PhaseKind = Literal["planned", "off", "on", "undone"]
"""The facts that begin a phase of the same name."""
OutagePhase = Literal["requested", "confirmed", "postponed", "cancelled", "off", "restored"]
_WITHOUT_WATER_FACTS: dict[OrderStatus, OutagePhase] = {
    "sent": "requested",
    "postponed": "postponed",
    "rejected": "cancelled",
    "cancelled": "cancelled",
}


class Fact(Protocol):
    """What happened to an outage, and whether an `order`, an incident or a notice recorded it."""

    @property
    def kind(self) -> str: ...
    @property
    def source(self) -> str: ...


def begins_phase(fact: Fact, since: Fact | None) -> bool:
    """Return whether a fact ends the phase that `since` began.

    Changing an order does not change the water, unless it undoes what the order itself recorded.
    """
    if since is None:
        return True
    if (
        fact.source == "order"
        and fact.kind in ("planned", "undone")
        and since.kind in ("off", "on")
    ):
        return fact.kind == "undone" and since.source == "order"
    return fact.kind != since.kind


def phase_of(since: Fact | None, of_order: OutagePhase) -> OutagePhase:
    """Return the phase in the words of orders, which also tell why an outage has no time."""
    kind = since.kind if since else None
    if kind in ("off", "on"):
        return "off" if kind == "off" else "restored"
    if kind is None or of_order in ("requested", "postponed"):
        return of_order
    return "confirmed" if kind == "planned" else "cancelled"


def phase_of_order(facts: Iterable[Fact], status: OrderStatus) -> OutagePhase:
    """Return the phase that a shut-off order's own facts lead to."""
    since = None
    for fact in facts:
        since = fact if begins_phase(fact, since) else since
    return phase_of(since, _WITHOUT_WATER_FACTS.get(status, "confirmed"))
