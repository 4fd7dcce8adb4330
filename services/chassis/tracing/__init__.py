"""Distributed tracing with OpenTelemetry; see docs/tracing.md.

Tracing is off unless an OTLP endpoint is configured. The SDK is then never imported, and every
span is one shared object that does nothing.
"""

from services.chassis.tracing.lifecycle import is_on, start, stop, traceparent
from services.chassis.tracing.span import NO_SPAN, Span
from services.chassis.tracing.spans import (
    delivery,
    event_process,
    event_send,
    http_request,
    rpc_client,
    rpc_server,
    spool_forward,
)

__all__ = [
    "NO_SPAN",
    "Span",
    "delivery",
    "event_process",
    "event_send",
    "http_request",
    "is_on",
    "rpc_client",
    "rpc_server",
    "spool_forward",
    "start",
    "stop",
    "traceparent",
]
