"""An OTLP/HTTP receiver on loopback, which decodes the spans that it is sent."""

from __future__ import annotations

import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest
from opentelemetry.proto.common.v1.common_pb2 import KeyValue
from opentelemetry.proto.trace.v1.trace_pb2 import Span, Status

from services.chassis import tracing

ENDPOINT = "OTEL_EXPORTER_OTLP_ENDPOINT"


@dataclass(frozen=True)
class Received:
    """A span. Its ids are hexadecimal, and `parent_id` is empty for the root of a trace."""

    name: str
    kind: str
    trace_id: str
    span_id: str
    parent_id: str
    failed: bool
    attributes: dict[str, Any]
    resource: dict[str, Any]
    linked_traces: list[str]


class Collector(ThreadingHTTPServer):
    """The receiver. While `responsive` is cleared, it accepts requests but does not answer."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.spans: list[Received] = []
        self.raw = b""
        """Every request body, to search for text that must not be exported."""
        self.headers: dict[str, str] = {}
        self.contacted = threading.Event()
        self.responsive = threading.Event()
        self.responsive.set()
        self.lock = threading.Lock()

    def named(self, name: str) -> list[Received]:
        """Return the spans with this name, in the order of their arrival."""
        return [span for span in self.spans if span.name == name]

    def lineage(self, span: Received) -> list[Received]:
        """Return the spans from the root down to `span`; empty while one of them is missing."""
        by_id = {(each.trace_id, each.span_id): each for each in list(self.spans)}
        found = [span]
        while found[0].parent_id:
            if (parent := by_id.get((span.trace_id, found[0].parent_id))) is None:
                return []
            found.insert(0, parent)
        return found


class _Handler(BaseHTTPRequestHandler):
    server: Collector

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.contacted.set()
        if not self.server.responsive.is_set():
            self.server.responsive.wait()
            return
        with self.server.lock:
            self.server.raw += body
            self.server.headers = {name.lower(): value for name, value in self.headers.items()}
            self.server.spans += _decode(body) if self.path == "/v1/traces" else []
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_: Any) -> None:
        """Log nothing."""


def _decode(body: bytes) -> list[Received]:
    return [
        Received(
            name=span.name,
            kind=Span.SpanKind.Name(span.kind).removeprefix("SPAN_KIND_"),
            trace_id=span.trace_id.hex(),
            span_id=span.span_id.hex(),
            parent_id=span.parent_span_id.hex(),
            failed=span.status.code == Status.STATUS_CODE_ERROR,
            attributes=_values(span.attributes),
            resource=_values(process.resource.attributes),
            linked_traces=[link.trace_id.hex() for link in span.links],
        )
        for process in ExportTraceServiceRequest.FromString(body).resource_spans
        for scope in process.scope_spans
        for span in scope.spans
    ]


def _values(attributes: Iterable[KeyValue]) -> dict[str, Any]:
    return {each.key: each.value.ListFields()[0][1] for each in attributes}


@contextmanager
def collecting() -> Iterator[Collector]:
    """Run a collector during the block."""
    with Collector() as collector:
        threading.Thread(target=collector.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield collector
        finally:
            collector.responsive.set()
            collector.shutdown()


@contextmanager
def recording(collector: Collector, **variables: str) -> Iterator[None]:
    """Trace this process during the block. All its spans have arrived when the block ends."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(tracing.lifecycle, "FLUSH_SECONDS", 60)
        for name, value in {ENDPOINT: collector.url, **variables}.items():
            patch.setenv(name, value)
        tracing.start("test")
        try:
            yield
        finally:
            tracing.stop()
