"""The limiter for expensive calls: a few run, 50 wait, and the rest are refused at once."""

from __future__ import annotations

import asyncio

import pytest

from gateway.platform.rpc import ServiceUnavailable
from gateway.platform.rpc.concurrency import (
    MAX_CONCURRENT,
    MAX_WAITING,
    RETRY_AFTER_SECONDS,
    ConcurrencyLimiter,
)

pytestmark = pytest.mark.anyio


class Crowd:
    """Concurrent callers that hold their limiter slots until released."""

    def __init__(self) -> None:
        self.limiter = ConcurrencyLimiter("identity")
        self.go = asyncio.Event()
        self.inside = self.most_inside = 0

    async def one(self) -> str:
        try:
            async with self.limiter.slot():
                self.inside += 1
                self.most_inside = max(self.most_inside, self.inside)
                await self.go.wait()
                self.inside -= 1
        except ServiceUnavailable as full:
            return f"come back in {full.retry_after}"
        return "in"


async def settled() -> None:
    """Yield to the event loop until every task is blocked or done."""
    for _ in range(10):
        await asyncio.sleep(0)


async def test_200_concurrent_calls_are_all_admitted_or_refused() -> None:
    crowd = Crowd()
    people = [asyncio.create_task(crowd.one()) for _ in range(200)]
    await settled()
    sent_away = [person.result() for person in people if person.done()]
    assert sent_away == [f"come back in {RETRY_AFTER_SECONDS}"] * (
        200 - MAX_CONCURRENT - MAX_WAITING
    )
    crowd.go.set()
    answers = await asyncio.gather(*people)
    assert answers.count("in") == MAX_CONCURRENT + MAX_WAITING
    assert crowd.most_inside == MAX_CONCURRENT
    assert await crowd.one() == "in"


async def test_waiter_times_out_and_frees_its_queue_slot(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("gateway.platform.rpc.concurrency.LONGEST_WAIT_SECONDS", 0.01)
    crowd = Crowd()
    inside = [asyncio.create_task(crowd.one()) for _ in range(MAX_CONCURRENT)]
    await settled()
    assert await crowd.one() == f"come back in {RETRY_AFTER_SECONDS}"
    crowd.go.set()
    assert await asyncio.gather(*inside) == ["in"] * MAX_CONCURRENT
    assert await crowd.one() == "in"


async def test_cancelled_waiter_leaks_no_slot() -> None:
    crowd = Crowd()
    inside = [asyncio.create_task(crowd.one()) for _ in range(MAX_CONCURRENT)]
    waiting = [asyncio.create_task(crowd.one()) for _ in range(MAX_WAITING)]
    await settled()
    for task in waiting:
        task.cancel()
    await asyncio.gather(*waiting, return_exceptions=True)
    crowd.go.set()
    await asyncio.gather(*inside)
    assert await asyncio.gather(*(crowd.one() for _ in range(20))) == ["in"] * 20
