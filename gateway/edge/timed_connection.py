"""An HTTP connection with a header timeout, which closes half-open requests."""

from __future__ import annotations

from asyncio import Transport
from typing import Any

from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

HEADER_SECONDS = 10.0
"""Seconds allowed for the headers, from connecting or from a later request's first byte."""


class TimedConnection(HttpToolsProtocol):
    """A uvicorn protocol that closes the connection if headers are slow.

    `BodyLimit` times bodies.
    """

    def connection_made(self, transport: Transport) -> None:  # type: ignore[override]  # as in uvicorn
        """Start the header timeout for the first request."""
        super().connection_made(transport)
        self._headers_due = self.loop.call_later(HEADER_SECONDS, transport.close)

    def connection_lost(self, exc: Exception | None) -> None:
        """Cancel the header timeout."""
        self._headers_due.cancel()
        super().connection_lost(exc)

    def on_message_begin(self) -> None:
        """Restart the header timeout for a new request."""
        super().on_message_begin()
        self._headers_due.cancel()
        self._headers_due = self.loop.call_later(HEADER_SECONDS, self.transport.close)

    def on_headers_complete(self) -> Any:
        """Cancel the header timeout, since all headers have arrived."""
        self._headers_due.cancel()
        return super().on_headers_complete()
