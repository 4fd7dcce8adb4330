"""The gateway on a real socket: client addresses behind a proxy, and slow-client timeouts."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest
from httpx import AsyncClient

from gateway.__main__ import server_for
from gateway.edge import timed_connection
from gateway.platform.limits import body_allowance
from gateway.settings import GatewaySettings
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio
FEW = 5
"""Writes allowed per minute; low enough that no token is refilled during a test."""
HOST = "localhost:8000"
LONGEST_WAIT = 10.0


@asynccontextmanager
async def served(settings: GatewaySettings) -> AsyncIterator[int]:
    """Serve the gateway on a free loopback port and yield the port."""
    here = settings.model_copy(
        update={"port": 0, "strangers_writes_at_once": FEW, "strangers_writes_a_minute": FEW}
    )
    server = server_for(here, Bus())  # type: ignore[arg-type]  # fake RPC client
    serving = asyncio.create_task(server.serve())
    while not server.started:
        assert not serving.done()
        await asyncio.sleep(0.01)
    try:
        yield server.servers[0].sockets[0].getsockname()[1]
    finally:
        server.should_exit = True
        await serving


async def logins(port: int, forwarded_for: str, times: int) -> set[int]:
    """Send login attempts as one proxied client and return the status codes."""
    headers = {"Host": HOST, "X-Forwarded-For": forwarded_for}
    async with AsyncClient(base_url=f"http://127.0.0.1:{port}", headers=headers) as client:
        return {(await client.post("/api/v1/sessions", json={})).status_code for _ in range(times)}


async def test_each_client_behind_the_proxy_has_its_own_limit(
    settings: GatewaySettings,
) -> None:
    behind = settings.model_copy(update={"trusted_proxies": "127.0.0.1"})
    async with served(behind) as port:
        assert await logins(port, "198.51.100.66", FEW + 1) == {422, 429}
        assert await logins(port, "203.0.113.5", 1) == {422}


async def test_an_ipv6_network_is_one_caller(settings: GatewaySettings) -> None:
    behind = settings.model_copy(update={"trusted_proxies": "127.0.0.0/8"})
    async with served(behind) as port:
        for host in range(FEW):
            assert await logins(port, f"2001:db8:1:2::{host:x}", 1) == {422}
        assert await logins(port, "2001:db8:1:2:ffff::1", 1) == {429}
        assert await logins(port, "2001:db8:1:3::1", 1) == {422}


async def test_spoofed_x_forwarded_for_is_ignored(settings: GatewaySettings) -> None:
    async with served(settings) as port:
        for host in range(FEW):
            await logins(port, f"198.51.100.{host}", 1)
        assert await logins(port, "203.0.113.5", 1) == {429}
    behind = settings.model_copy(update={"trusted_proxies": "127.0.0.1"})
    async with served(behind) as port:
        for host in range(FEW):  # the proxy adds the caller's own address at the end
            await logins(port, f"198.51.100.{host}, 203.0.113.5", 1)
        assert await logins(port, "198.51.100.99, 203.0.113.5", 1) == {429}


@pytest.mark.parametrize(
    "half", [b"", b"POST /api/v1/emergencies HTTP/1.1\r\nHost: localhost:8000\r\nX-Long"]
)
async def test_connection_with_incomplete_headers_times_out(
    settings: GatewaySettings, monkeypatch: pytest.MonkeyPatch, half: bytes
) -> None:
    monkeypatch.setattr(timed_connection, "HEADER_SECONDS", 0.05)
    async with served(settings) as port:
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        writer.write(half)
        async with asyncio.timeout(LONGEST_WAIT):
            assert await reader.read() == b""
        writer.close()


async def test_stalled_body_times_out_and_closes_the_connection(
    settings: GatewaySettings, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(body_allowance, "CHUNK_SECONDS", 0.05)
    async with served(settings) as port:
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        writer.write(
            b"POST /api/v1/sessions HTTP/1.1\r\nHost: localhost:8000\r\n"
            b"Content-Type: application/json\r\nContent-Length: 100\r\n\r\n{"
        )
        async with asyncio.timeout(LONGEST_WAIT):
            answer = (await reader.read()).decode()
        writer.close()
    assert answer.startswith("HTTP/1.1 408 ")
    assert json.loads(answer.rpartition("\r\n\r\n")[2])["code"] == "BodyTooSlow"
