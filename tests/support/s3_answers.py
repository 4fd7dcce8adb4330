"""An S3 server that returns scripted errors."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

THERE, MISSING, DENIED = (200, ""), (404, ""), (403, "AccessDenied")


@contextmanager
def s3_answering(*answers: tuple[int, str], region: str = "") -> Iterator[str]:
    """Yield the address of a bucket whose server returns these statuses and codes in turn."""
    left = list(answers)

    class Server(BaseHTTPRequestHandler):
        def answer(self) -> None:
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            status, code = left.pop(0)
            body = f"<Error><Code>{code}</Code></Error>".encode() if code else b""
            self.send_response(status)
            self.send_header("Content-Type", "application/xml")
            self.send_header("Content-Length", str(len(body)))
            if region:
                self.send_header("x-amz-bucket-region", region)
            self.end_headers()
            self.wfile.write(body)

        do_HEAD = do_GET = do_PUT = answer  # noqa: N815 - the names of http.server

        def log_message(self, *_: object) -> None:
            pass

    with HTTPServer(("127.0.0.1", 0), Server) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield f"s3://access:secret@127.0.0.1:{server.server_port}/files?secure=0"
        finally:
            server.shutdown()
