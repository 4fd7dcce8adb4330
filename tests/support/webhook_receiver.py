"""A webhook receiver on the loopback interface, with scripted answers."""

from __future__ import annotations

import json
import socket
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from standardwebhooks import Webhook


@dataclass(frozen=True)
class Received:
    """A request, and the status that it was answered with."""

    path: str
    headers: dict[str, str]
    body: bytes
    status: int

    @property
    def payload(self) -> Any:
        return json.loads(self.body)

    def verify(self, secret: str) -> Any:
        """Return the payload if the reference library accepts the signature."""
        return Webhook(secret).verify(self.body, self.headers)


@dataclass
class Receiver:
    """`status` decides the answer from the payload; `raw` writes the whole answer instead."""

    host: str = "127.0.0.1"
    port: int = 0
    status: Callable[[Any], int] = lambda _: 204
    raw: Callable[[socket.socket], None] | None = None
    received: list[Received] = field(default_factory=list)

    @property
    def origin(self) -> str:
        return f"http://{self.host}:{self.port}"

    def accepted(self) -> list[Received]:
        return [each for each in self.received if each.status < 300]


@contextmanager
def receiving(
    tls: ssl.SSLContext | None = None, at: tuple[str, int] = ("127.0.0.1", 0)
) -> Iterator[Receiver]:
    """Run a receiver, by default on a free port."""
    receiver = Receiver(host=at[0])

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            status = receiver.status(json.loads(body))
            receiver.received.append(Received(self.path, dict(self.headers), body, status))
            with suppress(OSError):  # the sender hangs up as soon as it has the status
                if receiver.raw:
                    receiver.raw(self.connection)
                    return
                self.send_response(status)
                self.send_header("Location", "/moved")
                self.end_headers()

        def log_message(self, *_: Any) -> None:
            """Keep the test output clean."""

    with ThreadingHTTPServer(at, Handler) as server:
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        receiver.port = server.server_address[1]
        thread = threading.Thread(target=server.serve_forever, args=(0.02,))
        thread.start()
        try:
            yield receiver
        finally:
            server.shutdown()
            thread.join()
