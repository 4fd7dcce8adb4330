"""Delayed responses to repeatedly refused clients, to slow down guessing and flooding."""

from __future__ import annotations

import asyncio
from collections import Counter

from gateway.platform.limits.rates import Rate
from gateway.platform.refusals import TooManyRequests

DELAY_SECONDS = 4.0
MAX_WAITING = 20
"""Maximum delayed responses per address. Each holds a connection, so further ones are immediate."""


class Tarpit:
    """A tarpit for refused requests. Successful requests from the same address are not delayed."""

    def __init__(self, rate: Rate) -> None:
        self._rate = rate
        self._waiting: Counter[str] = Counter()

    async def delay(self, address: str) -> None:
        """Count a refusal or excess emergency report, and sleep if the address is over its
        limit.
        """
        try:
            self._rate.count(address)
        except TooManyRequests:
            if self._waiting[address] < MAX_WAITING:
                await self._wait(address)

    async def _wait(self, address: str) -> None:
        self._waiting[address] += 1
        try:
            await asyncio.sleep(DELAY_SECONDS)
        finally:
            self._waiting[address] -= 1
            if not self._waiting[address]:
                del self._waiting[address]
