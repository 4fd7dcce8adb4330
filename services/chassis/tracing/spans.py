"""Every span that the portal records, named as in the OpenTelemetry semantic conventions.

`parent` is a W3C `traceparent` from a message or a stored row. Those of an earlier release, or
written while tracing was off, have none.
"""

from __future__ import annotations

from collections.abc import Iterable

from services.chassis.messages import Envelope, events_exchange
from services.chassis.tracing import lifecycle
from services.chassis.tracing.span import NO_SPAN, Attributes, Span

REQUEST_ID = "portal.request_id"


def http_request(
    method: str | None, scheme: str, headers: Iterable[tuple[bytes, bytes]], request_id: str
) -> Span:
    """Start a trace for an HTTP request. `method` is None if it is not a standard one.

    The client's `traceparent` becomes a link and never the parent: an anonymous client must not
    decide what is sampled, or add spans to another trace.
    """
    if lifecycle.recorder is None:
        return NO_SPAN
    attributes = {
        "http.request.method": method or "_OTHER",
        "url.scheme": scheme,
        REQUEST_ID: request_id,
    }
    link = dict(headers).get(b"traceparent", b"")[:55].decode("latin-1")
    return lifecycle.recorder.span(method or "HTTP", "SERVER", attributes, None, link)


def rpc_client(service: str, operation: str, request_id: str) -> Span:
    """Time a call to a service. Calls outside a trace, such as probes, are not recorded."""
    if lifecycle.recorder is None or not (parent := lifecycle.traceparent()):
        return NO_SPAN
    method = f"{service}/{operation}"
    return lifecycle.recorder.span(method, "CLIENT", _rpc(method, request_id), parent)


def rpc_server(service: str, operation: str, request_id: str, parent: str) -> Span:
    """Time the serving of a call, if the caller sent a context."""
    if lifecycle.recorder is None or not parent:
        return NO_SPAN
    method = f"{service}/{operation}"
    return lifecycle.recorder.span(method, "SERVER", _rpc(method, request_id), parent)


def event_send(
    service: str, event_type: str, event_id: str, request_id: str, parent: str | None
) -> Span:
    """Time the relay's publishing of an event, until the broker confirms it."""
    if lifecycle.recorder is None:
        return NO_SPAN
    attributes = _messaging("send", service, event_type, event_id, request_id)
    return lifecycle.recorder.span(f"send {event_type}", "PRODUCER", attributes, parent)


def event_process(envelope: Envelope, attempt: int) -> Span:
    """Time one attempt to handle an event."""
    if lifecycle.recorder is None:
        return NO_SPAN
    attributes: Attributes = {
        **_messaging("process", envelope.source, envelope.type, envelope.id, envelope.trace),
        "portal.attempt": attempt,
    }
    name = f"process {envelope.type}"
    return lifecycle.recorder.span(name, "CONSUMER", attributes, envelope.traceparent)


def spool_forward(reference: str, parent: str | None) -> Span:
    """Time one attempt to forward a spooled emergency report to notify."""
    if lifecycle.recorder is None:
        return NO_SPAN
    return lifecycle.recorder.span("forward report", "INTERNAL", {REQUEST_ID: reference}, parent)


def delivery(
    step: str, channel: str, *, message: str, attempt: int, request_id: str, parent: str | None
) -> Span:
    """Time a provider request about an SMS, mail or call. `message` is the template's key."""
    if lifecycle.recorder is None:
        return NO_SPAN
    attributes: Attributes = {
        "portal.delivery.channel": channel,
        "portal.delivery.message": message,
        "portal.attempt": attempt,
        REQUEST_ID: request_id,
    }
    return lifecycle.recorder.span(f"{step} {channel}", "CLIENT", attributes, parent)


def _rpc(method: str, request_id: str) -> Attributes:
    return {"rpc.system.name": "nameko", "rpc.method": method, REQUEST_ID: request_id}


def _messaging(
    operation: str, service: str, event_type: str, event_id: str, request_id: str
) -> Attributes:
    return {
        "messaging.system.name": "rabbitmq",
        "messaging.operation.name": operation,
        "messaging.operation.type": operation,
        "messaging.destination.name": events_exchange(service),
        "messaging.rabbitmq.destination.routing_key": event_type,
        "messaging.message.id": event_id,
        REQUEST_ID: request_id,
    }
