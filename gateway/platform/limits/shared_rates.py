"""Several gateways count as one: each tells the others, twice a second, what callers have spent."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import Protocol

from pydantic import TypeAdapter, ValidationError

from gateway.platform.limits.caller_rates import CallerRates
from services.chassis.logging import logger

log = logger(__name__)
EVERY_SECONDS = 0.5
Spent = dict[str, dict[str, int]]
"""By the name of the limit, by caller."""
_SPENT = TypeAdapter(Spent)


class Peers(Protocol):
    """The other gateways of the installation."""

    def tell_peers(self, body: bytes) -> None:
        """Reaches those that are there; nothing while the broker is away."""

    def peers(self, on_told: Callable[[bytes], None]) -> None:
        """Hear what they tell."""


class SharedRates:
    """Without the broker each gateway counts for itself."""

    def __init__(self, rates: CallerRates, peers: Peers) -> None:
        self._rates = rates.by_name
        self._peers = peers
        peers.peers(self.on_told)

    async def run(self) -> None:
        """For as long as the gateway runs."""
        while True:
            await asyncio.sleep(EVERY_SECONDS)
            self.tell()

    def tell(self) -> None:
        """Silent while nobody spends much."""
        spent = {name: rate.take_untold() for name, rate in self._rates.items()}
        if any(spent.values()):
            self._peers.tell_peers(_SPENT.dump_json(spent))

    def on_told(self, body: bytes) -> None:
        """Add what another gateway counted; limits this release does not know are left out."""
        try:
            spent = _SPENT.validate_json(body)
        except ValidationError:
            log.warning("peer_not_understood")
            return
        for name, callers in spent.items():
            if name in self._rates:
                self._rates[name].add(callers)
