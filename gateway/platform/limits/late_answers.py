"""Answers to those who are refused again and again come late: guessing and flooding is slow."""

from __future__ import annotations

import asyncio
from collections import Counter

from gateway.platform.limits.rates import Rate
from gateway.platform.refusals import TooManyRequests

LATE_SECONDS = 4.0
MOST_WAITING = 20
"""Of one address: each holds a connection. Further ones are answered at once."""


class LateAnswers:
    """Others behind the same address notice nothing: what succeeds is answered at once."""

    def __init__(self, rate: Rate) -> None:
        self._rate = rate
        self._waiting: Counter[str] = Counter()

    async def delay(self, address: str) -> None:
        """Count one more refusal, or needless report, and wait when the address has had many."""
        try:
            self._rate.count(address)
        except TooManyRequests:
            if self._waiting[address] < MOST_WAITING:
                await self._wait(address)

    async def _wait(self, address: str) -> None:
        self._waiting[address] += 1
        try:
            await asyncio.sleep(LATE_SECONDS)
        finally:
            self._waiting[address] -= 1
            if not self._waiting[address]:
                del self._waiting[address]
