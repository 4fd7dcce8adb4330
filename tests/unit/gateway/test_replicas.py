"""Two gateways with their own memory and folders, between which a client alternates."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from fastapi import FastAPI
from httpx import ASGITransport, AsyncClient

from gateway.app import build_app, build_gateway
from gateway.platform.limits.rates import Rate
from gateway.platform.refusals import TooManyRequests
from gateway.platform.rpc import ServiceUnavailable
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import Gateway
from gateway.settings import GatewaySettings
from gateway.ui import site_context
from services.cases.contract.operations.overview import DropView
from services.chassis import clock
from services.chassis.messages import Nothing
from services.documents.contract.parts import part_key
from services.identity.contract.operations.utilities import ListUtilities
from services.identity.contract.types.utilities import Utilities
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.conftest import VESTVIK
from tests.unit.gateway.features.documents.test_files import ticket
from tests.unit.gateway.people import KARI, by_cookie
from tests.unit.gateway.platform.test_sent_forms import FORM, NEXT_PAGE, send
from tests.unit.gateway.platform.test_streams import created, stream_of, uploaded

pytestmark = pytest.mark.anyio
ADDRESS = "198.51.100.66"


@dataclass(frozen=True)
class Replica:
    """A running gateway with its fake RPC client and an HTTP client."""

    gateway: Gateway
    bus: Bus
    client: AsyncClient


@pytest.fixture
async def other(settings: GatewaySettings, bus: Bus, tmp_path: Path) -> AsyncIterator[Replica]:
    """A second gateway, connected to the one behind `client`."""
    own, folder = Bus(), tmp_path / "other"
    folder.mkdir()
    own.others, bus.others = [bus], [own]
    for each in (own, bus):
        each.open_session("first", KARI)
    mine = settings.model_copy(
        update={"spool_dir": str(folder / "spool"), "lifeline_dir": str(folder)}
    )
    app = build_app(mine, lambda: build_gateway(mine, own))  # type: ignore[arg-type]  # fake RPC client
    client = AsyncClient(transport=ASGITransport(app), base_url=mine.public_url)
    async with app.router.lifespan_context(app), client:
        yield Replica(app.state.gateway, own, client)


@pytest.fixture
def gateway(app: FastAPI) -> Gateway:
    gateway: Gateway = app.state.gateway
    return gateway


async def test_parts_of_one_upload_may_reach_different_gateways(
    client: AsyncClient, gateway: Gateway, other: Replica
) -> None:
    await client.put(ticket(5, number=1).path("upload-key"), content=b"first")
    await other.client.put(ticket(6, number=2).path("upload-key"), content=b"second")
    stored = [b"".join(gateway.objects.get(part_key("upload-1", number))) for number in (1, 2)]
    assert stored == [b"first", b"second"]


async def test_changed_session_is_evicted_at_every_gateway(
    gateway: Gateway, other: Replica
) -> None:
    sessions = other.gateway.part(SessionCheck)
    await sessions.check("first", "contractor")
    other.bus.open_session("first", KARI.model_copy(update={"firm_id": "second-firm"}))
    gateway.part(SessionCheck).invalidate("first", "contractor")
    assert (await sessions.check("first", "contractor")).actor.firm_id == "second-firm"


async def test_check_begun_before_a_change_is_not_cached(
    gateway: Gateway, other: Replica, monkeypatch: pytest.MonkeyPatch
) -> None:
    sessions, call = other.gateway.part(SessionCheck), other.bus.call

    async def reply_after_the_change(request: Any, **context: str) -> Any:
        monkeypatch.setattr(other.bus, "call", call)
        before = await call(request, **context)
        other.bus.open_session("first", KARI.model_copy(update={"firm_id": "second-firm"}))
        gateway.part(SessionCheck).invalidate("first", "contractor")
        return before

    monkeypatch.setattr(other.bus, "call", reply_after_the_change)
    await sessions.check("first", "contractor")
    assert (await sessions.check("first", "contractor")).actor.firm_id == "second-firm"


async def test_lost_form_response_is_reported_once_by_any_gateway(
    client: AsyncClient, bus: Bus, other: Replica
) -> None:
    bus.answer(DropView, Nothing())
    await send(client)
    client.cookies.clear()
    page = await other.client.get(NEXT_PAGE, headers=by_cookie("first"))
    assert page.headers.get("set-cookie", "").startswith(f"__Host-taken={FORM};")
    assert "set-cookie" not in (await client.get(NEXT_PAGE, headers=by_cookie("first"))).headers


async def test_new_gateway_learns_who_is_at_a_rate_limit(
    gateway: Gateway, other: Replica, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(clock, "monotonic", lambda: 0.0)
    for _ in range(gateway.settings.strangers_writes_at_once):
        gateway.rates.count_anonymous(ADDRESS, writes=True)
    gateway.rates.by_name["writes"].take_unshared()  # broadcast before the other gateway started
    other.bus.connect()
    with pytest.raises(TooManyRequests):
        other.gateway.rates.count_anonymous(ADDRESS, writes=True)
    other.gateway.rates.count_anonymous("203.0.113.5", writes=True)


def test_sustained_rate_does_not_grow_with_the_gateways(monkeypatch: pytest.MonkeyPatch) -> None:
    burst, a_minute, minutes, accepted = 120, 30, 60, 0
    rates = [Rate(at_once=burst, a_minute=a_minute) for _ in range(3)]
    for second in range(minutes * 60):
        monkeypatch.setattr(clock, "monotonic", lambda now=second: now)
        for rate in rates:
            with suppress(TooManyRequests):
                rate.count(ADDRESS)
                accepted += 1
        for rate in rates:
            counts = rate.take_unshared()
            for peer in rates:
                if peer is not rate:
                    peer.add(counts)
    assert accepted == pytest.approx(burst + a_minute * minutes, rel=0.02)


async def test_streams_resync_after_a_broker_reconnect(gateway: Gateway, bus: Bus) -> None:
    stream = await stream_of(gateway, bus, KARI)
    bus.deliver(created())
    stream.taken()
    bus.connect()
    bus.deliver(uploaded())
    assert [note.name for note in stream.taken()] == ["resync"]
    assert list(stream.unresolved) == ["case-1"], "the case may have changed firm meanwhile"


async def test_idle_gateway_learns_the_utilities_before_an_outage(
    other: Replica, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(site_context, "RETRY_SECONDS", 0)
    replies = [ServiceUnavailable("identity"), Utilities(items=[VESTVIK])]
    other.bus.answer(ListUtilities, lambda _: replies.pop(0))
    other.bus.connect()
    async with asyncio.timeout(10):
        while not other.gateway.portals.place_of("vestvik.localhost:8000"):
            await asyncio.sleep(0)
    known = other.gateway.part(site_context.SiteContextCache).last_known("vestvik")
    assert known.duty_phone == VESTVIK.duty_phone
