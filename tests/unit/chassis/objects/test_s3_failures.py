"""What an S3 server refuses is never taken for an answer."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from minio.error import S3Error

from services.chassis.objects import NoSuchObject, ObjectStore, store_from


@contextmanager
def answering(*answers: tuple[int, str]) -> Iterator[ObjectStore]:
    """A store whose server gives these statuses and codes, one after the other."""
    left = list(answers)

    class Server(BaseHTTPRequestHandler):
        def answer(self) -> None:
            status, code = left.pop(0)
            body = f"<Error><Code>{code}</Code></Error>".encode() if code else b""
            self.send_response(status)
            self.send_header("Content-Type", "application/xml")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_HEAD = do_GET = do_PUT = answer  # noqa: N815 - the names of http.server

        def log_message(self, *_: object) -> None:
            pass

    with HTTPServer(("127.0.0.1", 0), Server) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield store_from(f"s3://access:secret@127.0.0.1:{server.server_port}/files?secure=0")
        finally:
            server.shutdown()


THERE, MISSING, DENIED = (200, ""), (404, ""), (403, "AccessDenied")


def test_a_bucket_that_has_gone_is_not_reachable() -> None:
    with answering(THERE, THERE, MISSING) as store:
        store.ensure_reachable()
        with pytest.raises(NoSuchObject):
            store.ensure_reachable()


def test_a_file_that_may_not_be_read_is_not_an_empty_one() -> None:
    with answering(THERE, DENIED) as store, pytest.raises(S3Error, match="AccessDenied"):
        store.get("plan")


def test_a_bucket_that_may_not_be_made_is_said_to_be_so() -> None:
    with answering(MISSING, DENIED) as store, pytest.raises(S3Error, match="AccessDenied"):
        store.ensure_reachable()
