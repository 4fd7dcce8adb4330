"""Rate limit synchronisation: twice a second, each gateway broadcasts its counts to the others."""

from __future__ import annotations

import asyncio

from pydantic import BaseModel

from gateway.platform.broadcast import Broadcast, Peers
from gateway.platform.limits.caller_rates import CallerRates

EVERY_SECONDS = 0.5


class RateCounts(BaseModel):
    """Requests since the last broadcast, by limit name and caller."""

    limits: dict[str, dict[str, int]]


class RateLevelsWanted(BaseModel):
    """Sent by a gateway that has started or reconnected, and so has missed counts."""


class RateLevels(BaseModel):
    """The tokens that heavy callers have spent, by limit name and caller."""

    limits: dict[str, dict[str, float]]


class SharedRates:
    """The exchange of rate limit counts between gateways. Without the broker, each counts alone.

    Limits that this release does not have are ignored.
    """

    def __init__(self, rates: CallerRates, peers: Peers) -> None:
        self._rates = rates.by_name
        self._counts = Broadcast(peers, RateCounts, self._add_counts)
        self._levels = Broadcast(peers, RateLevels, self._adopt_levels)
        wanted = Broadcast(peers, RateLevelsWanted, self._send_levels)
        peers.on_connect(lambda: wanted.send(RateLevelsWanted()))

    async def run(self) -> None:
        """Broadcast the counts every half second until cancelled."""
        while True:
            await asyncio.sleep(EVERY_SECONDS)
            self.broadcast()

    def broadcast(self) -> None:
        """Send the unshared counts to the other gateways, if there are any."""
        counts = {name: rate.take_unshared() for name, rate in self._rates.items()}
        if any(counts.values()):
            self._counts.send(RateCounts(limits=counts))

    def _add_counts(self, message: RateCounts) -> None:
        for name, rate in self._rates.items():
            rate.add(message.limits.get(name, {}))

    def _send_levels(self, _message: RateLevelsWanted) -> None:
        self.broadcast()  # first, so that the receiver does not add them to the levels later
        levels = {name: rate.levels() for name, rate in self._rates.items()}
        self._levels.send(RateLevels(limits=levels))

    def _adopt_levels(self, message: RateLevels) -> None:
        for name, rate in self._rates.items():
            rate.raise_to(message.limits.get(name, {}))
