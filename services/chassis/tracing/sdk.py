"""The adapter to the OpenTelemetry SDK. It is imported only when tracing is on.

The provider is never installed as the global one, because that would activate the instrumentation
of libraries. FastAPI's records raw paths, which contain secret links, and exception messages.
"""

from __future__ import annotations

import os
import socket
import threading
from contextlib import ExitStack
from types import TracebackType
from typing import Self

from opentelemetry import context, trace
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.resources import OTELResourceDetector, Resource
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator
from structlog.contextvars import bound_contextvars

from services.chassis.tracing.span import Attributes, Kind, Span

NAMESPACE = "entreprenorportalen"
BATCH_SIZE = 64
"""Spans per export. The SDK's 512 would block the other green threads while it is encoded."""
_W3C = TraceContextTextMapPropagator()


class Recorder:
    """Creates spans, and exports them in batches from a background thread.

    The queue is bounded and drops its oldest span when full, so no caller waits for the collector.
    """

    def __init__(self, process: str) -> None:
        defaults = {
            "service.name": process,
            "service.namespace": NAMESPACE,
            "host.name": socket.gethostname(),
        }
        resource = Resource.create(defaults).merge(OTELResourceDetector().detect())
        size = None if os.environ.get("OTEL_BSP_MAX_EXPORT_BATCH_SIZE") else BATCH_SIZE
        self._provider = TracerProvider(resource=resource, shutdown_on_exit=False)
        self._provider.add_span_processor(
            BatchSpanProcessor(OTLPSpanExporter(), max_export_batch_size=size)
        )
        self._tracer = self._provider.get_tracer(NAMESPACE)

    def span(
        self, name: str, kind: Kind, attributes: Attributes, parent: str | None, link: str = ""
    ) -> Span:
        """Start a child of the `traceparent` value `parent`, or a trace if that is not valid."""
        linked = trace.get_current_span(_extract(link)).get_span_context()
        started = self._tracer.start_span(
            name,
            _extract(parent),
            trace.SpanKind[kind],
            attributes,
            links=[trace.Link(linked)] if linked.is_valid else None,
        )
        return RecordedSpan(started, name)

    def traceparent(self) -> str | None:
        """Return the context of the current span in this task, thread or green thread."""
        carrier: dict[str, str] = {}
        _W3C.inject(carrier)
        return carrier.get("traceparent")

    def shut_down(self, seconds: float) -> bool:
        """Export the queue, and return whether that ended in time. The SDK alone waits 30 s."""
        # Not `Thread.join`, whose timeout raises an exception under eventlet.
        flushed = threading.Event()

        def flush() -> None:
            self._provider.shutdown()
            flushed.set()

        threading.Thread(target=flush, daemon=True).start()
        return flushed.wait(seconds)


class RecordedSpan(Span):
    """A span that is the current one inside its block, where log lines also get its ids."""

    def __init__(self, span: trace.Span, name: str) -> None:
        self._span = span
        self._name = name
        self._exits = ExitStack()

    def __enter__(self) -> Self:
        ids = self._span.get_span_context()
        self._exits.callback(self._span.end)
        self._exits.callback(context.detach, context.attach(trace.set_span_in_context(self._span)))
        self._exits.enter_context(
            bound_contextvars(
                trace_id=trace.format_trace_id(ids.trace_id),
                span_id=trace.format_span_id(ids.span_id),
            )
        )
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        if isinstance(error, Exception):  # a cancellation is not a failure
            self._fail(type(error).__name__)
        self._exits.close()

    def responded(self, route: str, status: int) -> None:
        """Add the route to the span's name. Only a 5xx status is a failure."""
        if route:
            self._span.update_name(f"{self._name} {route}")
            self._span.set_attribute("http.route", route)
        if status:
            self._span.set_attribute("http.response.status_code", status)
        if status >= 500:
            self._fail(str(status))

    def refused(self, code: str, kind: str) -> None:
        """Record the refusal's code, without its facts."""
        self._span.set_attribute("rpc.status_code", code)
        if kind == "unavailable":
            self._fail(code)

    def attempted(self, outcome: str, *, failed: bool) -> None:
        """Record the outcome's name, without the provider's message."""
        self._span.set_attribute("portal.delivery.outcome", outcome)
        if failed:
            self._fail(outcome)

    def _fail(self, error_type: str) -> None:
        self._span.set_attribute("error.type", error_type)
        self._span.set_status(trace.StatusCode.ERROR)


def _extract(traceparent: str | None) -> context.Context:
    return _W3C.extract({"traceparent": traceparent or ""})
