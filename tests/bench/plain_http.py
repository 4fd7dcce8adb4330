"""A minimal keep-alive HTTP/1.1 client, so that client overhead does not skew benchmarks."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from dataclasses import dataclass


@dataclass(frozen=True)
class Answered:
    """An HTTP response's status and body."""

    status: int
    body: bytes


class PlainHttp:
    """One connection; one request at a time."""

    def __init__(self, port: int, headers: dict[str, str]) -> None:
        self._port = port
        self._head = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
        self._reader: asyncio.StreamReader | None = None
        self._writer: asyncio.StreamWriter | None = None

    async def request(self, method: str, path: str, body: bytes = b"", **more: str) -> Answered:
        """Send a request. `more` adds headers, with `_` in their names replaced by `-`."""
        if self._writer is None or self._reader is None:
            self._reader, self._writer = await asyncio.open_connection("127.0.0.1", self._port)
        own = "".join(f"{name.replace('_', '-')}: {value}\r\n" for name, value in more.items())
        length = f"Content-Length: {len(body)}\r\nContent-Type: application/json\r\n"
        head = f"{method} {path} HTTP/1.1\r\n{self._head}{own}{length if body else ''}\r\n"
        self._writer.write(head.encode() + body)
        return await self._answer(self._reader)

    async def subscribe(self, path: str) -> int:
        """Open an event stream on a new connection and return its status."""
        await self.close()
        self._reader, self._writer = await asyncio.open_connection("127.0.0.1", self._port)
        head = f"{self._head}Accept: text/event-stream\r\n"
        self._writer.write(f"GET {path} HTTP/1.1\r\n{head}\r\n".encode())
        return int((await self._reader.readuntil(b"\r\n\r\n")).split(b" ", 2)[1])

    async def read_for(self, seconds: float) -> bytes:
        """Return what the open event stream delivers within `seconds`."""
        assert self._reader is not None
        received = b""
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                while chunk := await self._reader.read(4096):
                    received += chunk
        return received

    async def close(self) -> None:
        """Close the connection; the next request opens another."""
        if self._writer is not None:
            self._writer.close()
            self._reader = self._writer = None

    async def _answer(self, reader: asyncio.StreamReader) -> Answered:
        head = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1").lower()
        status = int(head.split(" ", 2)[1])
        if "transfer-encoding: chunked" in head:
            return Answered(status, await self._chunks(reader))
        length = head.partition("content-length:")[2].partition("\r\n")[0].strip()
        return Answered(status, await reader.readexactly(int(length or 0)))

    async def _chunks(self, reader: asyncio.StreamReader) -> bytes:
        body = b""
        while True:
            size = int(await reader.readline(), 16)
            body += (await reader.readexactly(size + 2))[:-2]
            if size == 0:
                return body
