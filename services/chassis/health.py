"""The liveness, readiness and metrics endpoints of a process, on a separate plain HTTP port."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Mapping
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer, make_server

from prometheus_client import CONTENT_TYPE_LATEST, generate_latest

from services.chassis.settings import settings

SHUTDOWN_POLL_SECONDS = 60.0
"""Shutdown poll interval of the server; long because it never shuts down and requests wake it."""
Check = Callable[[], None]
"""A readiness check, which raises an exception if its component is not ready."""


class _Quiet(WSGIRequestHandler):
    def log_message(self, format: str, *args: object) -> None:
        """Suppress the access log, which would only show probes."""


def readiness(checks: Mapping[str, Check]) -> dict[str, str]:
    """Run the checks and return, by name, `ok` or the name of the exception raised."""
    parts = {}
    for name, check in checks.items():
        try:
            check()
            parts[name] = "ok"
        except Exception as problem:
            parts[name] = type(problem).__name__
    return parts


def serve(
    port: int, checks: Mapping[str, Check], stopping: threading.Event | None = None
) -> WSGIServer | None:
    """Serve `/healthz`, `/readyz` and `/metrics` in a thread; port 0 disables the server.

    Readiness fails once `stopping` is set.
    """
    if not port:
        return None

    def application(environ: dict[str, Any], start_response: Callable[..., Any]) -> list[bytes]:
        path, status, kind = environ["PATH_INFO"], "200 OK", "application/json"
        if path == "/metrics":
            kind, body = CONTENT_TYPE_LATEST, generate_latest()
        elif path == "/healthz":
            body = b'{"status": "alive"}'
        elif path == "/readyz":
            parts = {"draining": "yes"} if stopping and stopping.is_set() else readiness(checks)
            if any(state != "ok" for state in parts.values()):
                status = "503 Service Unavailable"
            body = json.dumps(parts).encode()
        else:
            status, kind, body = "404 Not Found", "text/plain", b""
        start_response(status, [("Content-Type", kind), ("Content-Length", str(len(body)))])
        return [body]

    server = make_server(settings().metrics_host, port, application, handler_class=_Quiet)
    threading.Thread(
        target=server.serve_forever, args=(SHUTDOWN_POLL_SECONDS,), daemon=True
    ).start()
    return server
