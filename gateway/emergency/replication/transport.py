"""The HTTP listener and client of spool replication."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from http import HTTPStatus

import aiohttp
from aiohttp import web
from pydantic import ValidationError

from gateway.emergency.replication.cipher import Cipher, NotAuthentic
from gateway.emergency.replication.messages import MAX_MESSAGE_BYTES, PATH, Reply, Request
from gateway.platform.metrics import SPOOL_PEER_REJECTIONS
from services.chassis.logging import logger

log = logger(__name__)
TIMEOUT_SECONDS = 3.0
"""Timeout of one exchange, including the DNS lookup. A peer that exceeds it counts as down."""
DNS_CACHE_SECONDS = 1
"""Short, because a replaced pod retains its name and changes its address."""


class PeerFailed(Exception):
    """An exchange failed, and is safe to repeat. The message names the cause."""


class PeerClient:
    """Sends requests to peers over persistent connections. Create it inside the event loop."""

    def __init__(self, cipher: Cipher) -> None:
        self._cipher = cipher
        self._session = aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(limit=0, ttl_dns_cache=DNS_CACHE_SECONDS),
            timeout=aiohttp.ClientTimeout(total=TIMEOUT_SECONDS),
            auto_decompress=False,
        )

    async def exchange(self, url: str, request: Request) -> Reply:
        """Send a request to the peer at a base URL. Raises PeerFailed."""
        body = self._cipher.encrypt(request)
        try:
            async with self._session.post(url + PATH, data=body, allow_redirects=False) as response:
                if response.status != HTTPStatus.OK:
                    raise PeerFailed(f"HTTP {response.status}")
                if not 0 < (response.content_length or 0) <= MAX_MESSAGE_BYTES:
                    raise PeerFailed("invalid Content-Length")
                return Reply.model_validate_json(self._cipher.decrypt(await response.read(), body))
        except (aiohttp.ClientError, OSError, NotAuthentic, ValidationError) as problem:
            raise PeerFailed(type(problem).__name__) from None

    async def close(self) -> None:
        """Close all connections."""
        await self._session.close()


async def listen(
    host: str, port: int, cipher: Cipher, answer: Callable[[Request], Awaitable[Reply]]
) -> web.AppRunner:
    """Serve peers' requests until the returned runner is cleaned up. Raises OSError."""

    async def handle(http: web.Request) -> web.Response:
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                body = await http.read()
            request = Request.model_validate_json(cipher.decrypt(body))
        except NotAuthentic:
            return _rejected("secret", HTTPStatus.FORBIDDEN)
        except web.HTTPRequestEntityTooLarge:
            return _rejected("size", HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
        except ValidationError, TimeoutError, ConnectionError:
            return _rejected("invalid", HTTPStatus.BAD_REQUEST)
        try:
            return web.Response(body=cipher.encrypt(await answer(request), body))
        except OSError as problem:
            log.error("spool_copy_not_stored", problem=str(problem))
            return _rejected("disk", HTTPStatus.INSUFFICIENT_STORAGE)

    app = web.Application(client_max_size=MAX_MESSAGE_BYTES)
    app.router.add_post(PATH, handle)
    runner = web.AppRunner(app, access_log=None, shutdown_timeout=1, auto_decompress=False)
    await runner.setup()
    await web.TCPSite(runner, host, port).start()
    return runner


def _rejected(reason: str, status: HTTPStatus) -> web.Response:
    SPOOL_PEER_REJECTIONS.labels(reason).inc()
    return web.Response(status=status)
