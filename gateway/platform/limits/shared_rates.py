"""Rate limit synchronisation: twice a second, each gateway broadcasts its counts to the others."""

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
"""Request counts by limit name, then by caller."""
_SPENT = TypeAdapter(Spent)


class Peers(Protocol):
    """A broadcast channel to the installation's other gateways."""

    def publish_to_peers(self, body: bytes) -> None:
        """Send a message to the running gateways. It is dropped if the broker is down."""

    def peers(self, callback: Callable[[bytes], None]) -> None:
        """Register a callback for messages from other gateways."""


class SharedRates:
    """The exchange of rate limit counts between gateways. Without the broker, each counts alone."""

    def __init__(self, rates: CallerRates, peers: Peers) -> None:
        self._rates = rates.by_name
        self._peers = peers
        peers.peers(self.on_peer_message)

    async def run(self) -> None:
        """Broadcast the counts every half second until cancelled."""
        while True:
            await asyncio.sleep(EVERY_SECONDS)
            self.broadcast()

    def broadcast(self) -> None:
        """Send the unshared counts to the other gateways, if there are any."""
        spent = {name: rate.take_unshared() for name, rate in self._rates.items()}
        if any(spent.values()):
            self._peers.publish_to_peers(_SPENT.dump_json(spent))

    def on_peer_message(self, body: bytes) -> None:
        """Add another gateway's counts, ignoring limits that this release does not have."""
        try:
            spent = _SPENT.validate_json(body)
        except ValidationError:
            log.warning("peer_message_invalid")
            return
        for name, callers in spent.items():
            if name in self._rates:
                self._rates[name].add(callers)
