"""Runs the stand-in on loopback, with TLS, in background threads."""

from __future__ import annotations

import asyncio
import ssl
import threading
from collections.abc import Coroutine
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import Any, Self

from aiohttp import web

from deploy.sandbox.fiks.archive import Received
from deploy.sandbox.fiks.broker import LoginProxy
from deploy.sandbox.fiks.certificates import issue
from deploy.sandbox.fiks.endpoints import Endpoints
from deploy.sandbox.fiks.state import State

HOST = "127.0.0.1"
TIMEOUT_SECONDS = 120


class FiksServer(State):
    """A context manager that serves HTTPS at `api_url` and AMQPS at `amqp_url`."""

    def __init__(self, folder: Path, broker_url: str, schemas: Path | None = None) -> None:
        super().__init__(folder, broker_url, schemas)
        self.api_url = self.amqp_url = ""
        self.proxy = LoginProxy(self.queue, self.is_valid_login, self.faults)
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, name="fiks", daemon=True)
        self._archive_thread = ThreadPoolExecutor(1, "fiks-archive")
        self._deliveries: list[Future[None]] = []

    def __enter__(self) -> Self:
        self.queue.declare()
        self._thread.start()
        self._run(self._start())
        return self

    def __exit__(self, *_: object) -> None:
        self._run(self._stop())
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()
        self._archive_thread.shutdown()
        self.queue.delete()
        self.settle()

    def settle(self) -> None:
        """Wait until the archive has processed every accepted message; raise if it crashed."""
        while self._deliveries:
            self._deliveries.pop(0).result(TIMEOUT_SECONDS)

    def disconnect(self) -> None:
        """Cut all AMQP connections."""
        self._run(self._disconnect())

    def _accept(self, message: Received) -> None:
        self._deliveries.append(self._archive_thread.submit(self.deliver, message))
        self.received.append(message)

    def _run(self, work: Coroutine[Any, Any, None]) -> None:
        asyncio.run_coroutine_threadsafe(work, self._loop).result(TIMEOUT_SECONDS)

    async def _start(self) -> None:
        keys = issue(self.folder, "server", self.authority, ip=HOST)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(keys.certificate_file, keys.key_file)
        application = Endpoints(self, self._accept).application()
        self._http = web.AppRunner(application, access_log=None, shutdown_timeout=1)
        await self._http.setup()
        await web.TCPSite(self._http, HOST, 0, ssl_context=tls).start()
        self._amqp = await asyncio.start_server(self.proxy.serve, HOST, 0, ssl=tls)
        self.api_url = f"https://{HOST}:{self._http.addresses[0][1]}"
        self.amqp_url = f"amqps://{HOST}:{self._amqp.sockets[0].getsockname()[1]}"
        self.maskinporten.issuer = f"{self.api_url}/"

    async def _disconnect(self) -> None:
        self.proxy.disconnect()

    async def _stop(self) -> None:
        self._amqp.close()
        self.proxy.disconnect()
        # A TLS shutdown would wait for clients that keep their idle connections open.
        for connection in self._http.server.connections if self._http.server else ():
            if connection.transport:
                connection.transport.abort()
        await self._http.cleanup()
        if others := asyncio.all_tasks() - {asyncio.current_task()}:
            await asyncio.wait(others, timeout=5)
