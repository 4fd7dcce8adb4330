"""The latency baseline: one broker round trip and one durable commit."""

from __future__ import annotations

import asyncio
import contextlib
import subprocess
import sys
from collections.abc import AsyncIterator, Awaitable, Callable
from uuid import uuid4

import pika
import psycopg2

from deploy.local.description import Description
from gateway.platform.rpc.connection import connect, open_channel
from tests.bench.rpc import bare_echo

Once = Callable[[], Awaitable[None]]
SCRATCH = "CREATE TABLE IF NOT EXISTS bench_floor (id bigserial PRIMARY KEY, said text NOT NULL)"


@contextlib.asynccontextmanager
async def floor(testbed: Description) -> AsyncIterator[Once]:
    """Yield a function that does one bare echo and then commits one row with fsync."""
    queue = f"bench.echo.{uuid4().hex}"
    with pika.BlockingConnection(pika.URLParameters(testbed.amqp_admin)) as broker:
        broker.channel().queue_declare(queue, arguments={"x-expires": 600_000})
    server = subprocess.Popen(
        [sys.executable, "-m", "tests.bench.echo_server", testbed.amqp_admin, queue]
    )
    connection = await connect(testbed.amqp_admin, lambda: None)
    address = testbed.superuser_url.replace("postgresql+psycopg2", "postgresql")
    database = psycopg2.connect(address)
    database.autocommit = True
    cursor = database.cursor()
    cursor.execute(SCRATCH)
    echo = await bare_echo(await open_channel(connection), queue)

    def commit() -> None:
        cursor.execute("INSERT INTO bench_floor (said) VALUES (%s)", ("x" * 200,))

    async def once() -> None:
        await echo()
        await asyncio.to_thread(commit)

    try:
        yield once
    finally:
        database.close()
        connection.close()
        server.terminate()
        server.wait()
        await asyncio.sleep(0.2)
