"""The watchdog gives up a connection only if no service answers on it."""

from __future__ import annotations

import asyncio

import pytest

from gateway.platform.rpc import watchdog
from gateway.platform.rpc.watchdog import Watchdog
from services.chassis import clock

pytestmark = pytest.mark.anyio


async def test_a_slow_call_is_tolerated_until_no_service_answers(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(watchdog, "SILENCE_SECONDS", 0)
    monkeypatch.setattr(watchdog, "CHECK_SECONDS", 0)
    answers = [False, False, True]

    async def canary(service: str) -> bool:
        dog.call_sent()
        if service == "cases" and answers.pop():
            dog.reply_received()
        return False

    dog = Watchdog(canary)
    watching = asyncio.create_task(dog.until_silent())
    for _ in range(20):
        await asyncio.sleep(0)
    assert len(answers) == 3, "an idle connection is not tested"

    dog.call_sent()
    await asyncio.wait_for(watching, 30)
    assert len(answers) == 1


async def test_a_connection_is_given_up_only_after_eight_silent_seconds(monkeypatch):
    monkeypatch.setattr(watchdog, "CHECK_SECONDS", 0)
    dog = Watchdog(lambda _: asyncio.sleep(0))
    watching = asyncio.create_task(dog.until_silent())
    for now, is_given_up in ((100, False), (107, False), (108, True)):
        monkeypatch.setattr(clock, "monotonic", lambda at=now: at)
        for _ in range(20):
            await asyncio.sleep(0)
            dog.call_sent()
        assert watching.done() == is_given_up
