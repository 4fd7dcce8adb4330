"""Readiness probes for servers and processes. Each makes one attempt and never raises."""

import asyncio
from collections.abc import Awaitable, Callable

Probe = Callable[[], Awaitable[bool]]

LOOPBACK = "127.0.0.1"
TIMEOUT_SECONDS = 2.0
AMQP_GREETING = b"AMQP\x00\x00\x09\x01"


async def _exchange(host: str, port: int, request: bytes, length: int) -> bytes:
    """Send a request and return the first `length` bytes of the response, or b"" on failure."""
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            reader, writer = await asyncio.open_connection(host, port)
            try:
                writer.write(request)
                return await reader.readexactly(length)
            finally:
                writer.close()
    except OSError, TimeoutError, asyncio.IncompleteReadError:
        return b""


def http_ok(port: int, path: str = "/readyz", host: str = LOOPBACK) -> Probe:
    """Return a probe that succeeds when the readiness endpoint responds with 200."""

    async def probe() -> bool:
        request = f"GET {path} HTTP/1.1\r\nHost: localhost:{port}\r\nConnection: close\r\n\r\n"
        return (await _exchange(host, port, request.encode(), 12))[9:12] == b"200"

    return probe


def listening(port: int) -> Probe:
    """Return a probe that succeeds when the port accepts a TCP connection."""

    async def probe() -> bool:
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                _, writer = await asyncio.open_connection(LOOPBACK, port)
        except OSError, TimeoutError:
            return False
        writer.close()
        return True

    return probe


def amqp(port: int, host: str = LOOPBACK) -> Probe:
    """Return a probe that succeeds when the broker sends Connection.Start (frame type 1).

    RabbitMQ opens its listeners last, after loading users and permissions.
    """

    async def probe() -> bool:
        return await _exchange(host, port, AMQP_GREETING, 1) == b"\x01"

    return probe


def postgres(port: int, host: str = LOOPBACK) -> Probe:
    """Return a probe that succeeds when PostgreSQL requests authentication.

    During start-up or recovery, it sends an error instead.
    """
    body = b"\x00\x03\x00\x00user\x00postgres\x00database\x00postgres\x00\x00"
    greeting = (len(body) + 4).to_bytes(4, "big") + body

    async def probe() -> bool:
        return await _exchange(host, port, greeting, 1) == b"R"

    return probe
