"""An HTTP server for the fallback TwiML, for sites whose proxy cannot read the lifeline's folder.

It has the same paths and rules as `handle_path /fallback/*` in deploy/proxy/Caddyfile.
"""

from __future__ import annotations

import re
import threading
from contextlib import suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs

DOCUMENT = re.compile(r"/fallback/((?:[a-z0-9-]{1,80}/)?[a-z0-9-]{1,80}\.xml)")
"""The only paths served. They cannot name a folder, a temporary file or a parent."""
MAX_BODY_BYTES = 64 * 1024
TIMEOUT_SECONDS = 5


def document_for(folder: Path, target: str) -> bytes | None:
    """Return the document for a request's path and query; None if there is none."""
    path, _, query = target.partition("?")
    if not (found := DOCUMENT.fullmatch(path)):
        return None
    is_over = "true" in parse_qs(query).get("DialBridged", ())
    try:
        return (folder / ("hangup.xml" if is_over else found[1])).read_bytes()
    except OSError:
        return None


def serve_fallback(host: str, port: int, folder: Path) -> ThreadingHTTPServer:
    """Serve the documents in `folder` from daemon threads. Raises OSError if the port is in use."""

    class Handler(BaseHTTPRequestHandler):
        timeout = TIMEOUT_SECONDS

        def do_GET(self) -> None:
            document = document_for(folder, self.path)
            self.send_response_only(HTTPStatus.OK if document else HTTPStatus.NOT_FOUND)
            self.send_header("Content-Type", "text/xml; charset=utf-8")
            self.send_header("Content-Length", str(len(document or b"")))
            self.send_header("Cache-Control", "no-store")
            self.end_headers()
            if document and self.command != "HEAD":
                self.wfile.write(document)

        def do_HEAD(self) -> None:
            self.do_GET()

        def do_POST(self) -> None:
            # Closing a socket with unread data resets it, which can discard the response.
            with suppress(ValueError):
                length = int(self.headers.get("Content-Length", "0"))
                self.rfile.read(min(max(length, 0), MAX_BODY_BYTES))
            self.do_GET()

        def handle(self) -> None:
            with suppress(ConnectionError):  # a load balancer's health check resets the connection
                super().handle()

        def log_message(self, format: str, *args: object) -> None:
            """Log nothing, because the paths are secret."""

    server = ThreadingHTTPServer((host, port), Handler)
    threading.Thread(target=server.serve_forever, name="FallbackServer", daemon=True).start()
    return server
