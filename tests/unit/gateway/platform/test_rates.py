"""Per-caller rate limits. Expensive routes fail closed, and emergencies are exempt."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.platform.limits import tarpit
from gateway.platform.limits.caller_rates import CallerRates
from gateway.platform.limits.rates import Rate
from gateway.platform.limits.tarpit import Tarpit
from gateway.platform.refusals import TooManyRequests
from gateway.settings import GatewaySettings
from services.chassis import clock
from services.identity.contract.operations.sessions import CheckSession
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_token

pytestmark = pytest.mark.anyio


@pytest.fixture
def wait(monkeypatch: pytest.MonkeyPatch) -> Callable[[float], None]:
    """Freeze the clock and provide a function that advances it."""
    moment = [1000.0]
    monkeypatch.setattr(clock, "monotonic", lambda: moment[0])

    def on(seconds: float) -> None:
        moment[0] += seconds

    return on


def refused(rate: Rate, who: str) -> int:
    """Assert that the request is rate-limited and return its Retry-After."""
    with pytest.raises(TooManyRequests) as output:
        rate.count(who)
    return output.value.retry_after or 0


def test_a_bucket_empties_and_refills_by_the_clock(wait: Callable[[float], None]) -> None:
    rate = Rate(at_once=3, a_minute=6)
    for _ in range(3):
        rate.count("a")
    assert refused(rate, "a") == 11
    rate.count("b")
    wait(10)
    rate.count("a")
    assert refused(rate, "a") == 11
    wait(600)
    for _ in range(3):
        rate.count("a")


def test_limiter_fails_closed_when_its_table_is_full(
    wait: Callable[[float], None],
) -> None:
    rate = Rate(at_once=2, a_minute=1, most=3)
    for who in ("a", "b", "c"):
        rate.count(who)
    rate.count("d")
    rate.count("e")
    assert refused(rate, "f") > 0
    rate.count("a")
    wait(3600)
    rate.count("f")


def test_ensure_room_consumes_no_token(wait: Callable[[float], None]) -> None:
    rate = Rate(at_once=1, a_minute=1)
    for _ in range(5):
        rate.ensure_room("a")
    rate.count("a")
    with pytest.raises(TooManyRequests):
        rate.ensure_room("a")


async def test_anonymous_write_limit_does_not_block_reads(
    client: AsyncClient, wait: Callable[[float], None]
) -> None:
    output = [(await client.post("/api/v1/sessions", json={})).status_code for _ in range(61)]
    assert output == [422] * 60 + [429]
    refused = await client.post("/api/v1/sessions", json={})
    assert (refused.json()["code"], refused.headers["retry-after"]) == ("TooManyRequests", "4")
    assert (await client.get("/api/v1/problems/CaseNotFound")).status_code == 200
    wait(4)
    assert (await client.post("/api/v1/sessions", json={})).status_code == 422


async def test_emergency_is_accepted_from_a_rate_limited_address(
    client: AsyncClient, wait: Callable[[float], None]
) -> None:
    for _ in range(61):
        await client.post("/api/v1/sessions", json={})
    report = {
        "place": {"text": "Kaien"},
        "description": "Vann i gata",
        "severity": 1,
        "reporter": {"name": "Ola", "phone": "+4791234567", "role": "subscriber"},
    }
    assert (await client.post("/api/v1/emergencies", json=report)).status_code == 201


async def test_token_guessing_is_limited_without_affecting_valid_sessions(
    client: AsyncClient, bus: Bus, wait: Callable[[float], None]
) -> None:
    bus.open_session("kari", KARI)
    assert (await client.get("/api/v1/me", headers=by_token("kari"))).status_code == 503
    output = [
        (await client.get("/api/v1/me", headers=by_token(f"guess {n}"))).status_code
        for n in range(100)
    ]
    assert output == [401] * 30 + [429] * 70
    assert len(bus.of(CheckSession)) == 31
    assert (await client.get("/api/v1/me", headers=by_token("kari"))).status_code == 503


def test_usage_is_shared_between_gateways_unless_it_is_small(
    wait: Callable[[float], None],
) -> None:
    here, there = (Rate(at_once=60, a_minute=60) for _ in range(2))
    for _ in range(2):
        here.count("seldom")
    for _ in range(59):
        here.count("often")
    assert here.take_unshared() == {"often": 59}
    assert here.take_unshared() == {}
    there.add({"often": 59})
    there.count("often")
    assert refused(there, "often") == 2
    there.add({"often": 1000})
    assert refused(there, "often") == 62, "the debt is at most one more burst"
    here.count("seldom")
    assert here.take_unshared() == {"seldom": 3}


async def test_tarpit_delays_only_error_responses(
    app: FastAPI, client: AsyncClient, bus: Bus, monkeypatch: pytest.MonkeyPatch
) -> None:
    waited: list[float] = []

    async def note(seconds: float) -> None:
        waited.append(seconds)

    monkeypatch.setattr(tarpit.asyncio, "sleep", note)
    app.state.gateway.rates.late = Tarpit(Rate(at_once=3, a_minute=1))
    bus.open_session("kari", KARI)
    for _ in range(5):
        assert (await client.post("/api/v1/sessions", json={})).status_code == 422
    assert waited == [tarpit.DELAY_SECONDS] * 2
    assert (await client.get("/api/v1/problems/CaseNotFound")).status_code == 200
    refused = await client.get("/api/v1/problems/None", headers=by_token("kari"))
    assert refused.status_code == 404
    assert waited == [tarpit.DELAY_SECONDS] * 2


async def test_tarpit_limits_the_delayed_connections_per_address(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(tarpit, "MAX_WAITING", 2)
    late = Tarpit(Rate(at_once=1, a_minute=1))
    await late.delay("a")
    waiting = [asyncio.create_task(late.delay("a")) for _ in range(2)]
    await asyncio.sleep(0)
    await late.delay("a")
    assert not any(task.done() for task in waiting)
    for task in waiting:
        task.cancel()


async def test_users_and_firms_have_their_own_limits(
    app: FastAPI,
    client: AsyncClient,
    bus: Bus,
    settings: GatewaySettings,
    wait: Callable[[float], None],
) -> None:
    few = {"person_requests_a_minute": 3, "firm_requests_a_minute": 7}
    app.state.gateway.rates = CallerRates(settings.model_copy(update=few))

    async def ask(who: str) -> int:
        colleague = KARI.model_copy(update={"user_id": who, "session_id": who})
        bus.open_session(who, colleague)
        path = "/api/v1/problems/CaseNotFound"
        return (await client.get(path, headers=by_token(who))).status_code

    assert [await ask("kari") for _ in range(4)] == [200, 200, 200, 429]
    assert [await ask("ola") for _ in range(3)] == [200, 200, 200]
    assert [await ask("ada") for _ in range(2)] == [200, 429]
    wait(60)
    assert await ask("ada") == 200
