"""An event stream resumes from `Last-Event-ID`, or says that it cannot."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from fastapi import FastAPI

from gateway.platform.live.event_ids import id_at
from gateway.platform.live.feed import feed
from gateway.platform.live.streams import Streams
from gateway.platform.live.topics import case_note
from gateway.platform.state import Gateway
from services.chassis import clock
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, OLA
from tests.unit.gateway.platform.test_streams import created, opening, stream_of

pytestmark = pytest.mark.anyio
Later = Callable[[float], None]


@pytest.fixture
def gateway(app: FastAPI) -> Gateway:
    gateway: Gateway = app.state.gateway
    return gateway


@pytest.fixture
def later(monkeypatch: pytest.MonkeyPatch, gateway: Gateway) -> Later:
    """Move both clocks forward. The gateway has been running for a minute."""
    passed, began = [0.0], clock.monotonic()

    def advance(seconds: float) -> None:
        passed[0] += seconds
        monkeypatch.setenv("CLOCK_OFFSET", str(passed[0]))

    monkeypatch.setenv("ENVIRONMENT", "sandbox")
    monkeypatch.setattr(clock, "monotonic", lambda: began + passed[0])
    advance(60)
    return advance


def id_of(text: bytes) -> str:
    return text.decode().partition("\nid: ")[2].strip()


async def test_events_missed_while_disconnected_are_sent_to_their_readers(
    gateway: Gateway, bus: Bus, later: Later
) -> None:
    bus.deliver(created().model_copy(update={"case_id": "seen-before"}))
    later(10)
    last = id_at()
    later(20)
    bus.deliver(created())
    later(100)
    for actor, expected in ((KARI, ["case-1"]), (OLA, [])):
        stream = await stream_of(gateway, bus, actor)
        gateway.part(Streams).resume(stream, last)
        assert [note.body["case_id"] for note in stream.taken()] == expected


@pytest.mark.parametrize("last", ["1", "x", "²", "9" * 15, "9" * 5000])
async def test_an_id_that_cannot_be_resumed_from_gives_resync(
    gateway: Gateway, bus: Bus, later: Later, last: str
) -> None:
    stream = await stream_of(gateway, bus, KARI)
    gateway.part(Streams).resume(stream, last)
    assert [note.name for note in stream.taken()] == ["resync"]


async def test_only_the_last_event_of_a_burst_advances_the_id(
    gateway: Gateway, bus: Bus, later: Later
) -> None:
    stream = await stream_of(gateway, bus, KARI)
    opened_at, texts = stream.event_id, feed(gateway, stream)
    await opening(texts)
    later(30)
    stream.push(case_note("a", 1))
    stream.push(case_note("b", 1))
    assert id_of(await anext(texts)) == opened_at
    assert int(id_of(await anext(texts))) >= int(opened_at) + 30_000
    await texts.aclose()
