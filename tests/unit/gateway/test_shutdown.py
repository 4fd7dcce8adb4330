"""At shutdown, the gateway fails readiness first and serves until the load balancer has reacted."""

from __future__ import annotations

import asyncio
from contextlib import suppress

import pytest
from httpx import AsyncClient

from gateway.__main__ import server_for
from gateway.settings import GatewaySettings
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio


async def test_draining_gateway_is_not_ready_but_serves_and_closes_connections(
    settings: GatewaySettings,
) -> None:
    delayed = settings.model_copy(update={"port": 0, "drain_delay_seconds": 3600})
    server = server_for(delayed, Bus())  # type: ignore[arg-type]  # fake RPC client
    serving = asyncio.create_task(server.serve())
    while not server.started:
        assert not serving.done()
        await asyncio.sleep(0.01)
    port = server.servers[0].sockets[0].getsockname()[1]
    try:
        async with AsyncClient(base_url=f"http://127.0.0.1:{port}") as client:
            assert (await client.get("/readyz?local=true")).status_code == 200
            server.should_exit = True
            assert server.gateway is not None
            await server.gateway.draining.wait()
            for path in ("/readyz", "/readyz?local=true"):
                assert (await client.get(path)).status_code == 503
            answer = await client.get("/healthz")
            assert (answer.status_code, answer.headers["connection"]) == (200, "close")
    finally:
        serving.cancel()
        with suppress(asyncio.CancelledError):
            await serving
        server.gateway = None  # skips the delay
        await server.shutdown()
