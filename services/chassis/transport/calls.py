"""The RPC consumer, which validates each call's format and deadline, replies and acknowledges."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass
from typing import Any

from kombu.entity import Exchange, Queue
from nameko.rpc import RpcConsumer

from services.chassis import clock
from services.chassis.logging import logger
from services.chassis.metrics import RPC_DROPPED
from services.chassis.settings import settings
from services.chassis.transport import topology, traffic
from services.chassis.transport.raw_consumer import RawQueueConsumer
from services.chassis.transport.replies import Replies

log = logger(__name__)
REPLY_TO = re.compile(r"^reply\.gateway\.[0-9a-f]{32}$")
NO_SUCH_OPERATION = json.dumps(
    {
        "result": None,
        "error": {"code": "NoSuchOperation", "kind": "not_found", "facts": {}, "errors": []},
    }
)


@dataclass(frozen=True)
class Call:
    """An incoming RPC call. Its body is left unparsed until the deadline has been checked."""

    method: str
    body: bytes
    reply_to: str
    correlation_id: str
    deadline: float
    """Deadline in seconds since the epoch; the call is not started after it."""
    trace: str = ""
    token: str = ""
    key: str = ""
    traceparent: str = ""

    @property
    def late(self) -> bool:
        """Whether the deadline has passed, so that the caller is no longer waiting."""
        return clock.now().timestamp() > self.deadline


def read_call(message: Any) -> Call | None:
    """Parse an RPC message; return None if it is malformed or not from a gateway."""
    headers = message.headers or {}
    reply_to = message.properties.get("reply_to") or ""
    correlation_id = message.properties.get("correlation_id") or ""
    try:
        deadline = float(headers["x-deadline"])
    except KeyError, TypeError, ValueError:
        return None
    if not REPLY_TO.match(reply_to) or not correlation_id:
        return None
    body = message.body
    return Call(
        method=str(message.delivery_info.get("routing_key", "")).partition(".")[2],
        body=body.encode() if isinstance(body, str) else bytes(body),
        reply_to=reply_to,
        correlation_id=str(correlation_id),
        deadline=deadline,
        trace=str(headers.get("x-trace", "")),
        token=str(headers.get("x-token", "")),
        key=str(headers.get("x-key", "")),
        traceparent=str(headers.get("traceparent", "")),
    )


class CallConsumer(RpcConsumer):
    """nameko's RPC consumer with this project's message format for calls and replies."""

    queue_consumer = RawQueueConsumer()
    paused = False
    drains = True
    """At shutdown, the connection stays open until every delivered call is answered."""

    def __init__(self) -> None:
        super().__init__()
        self._operations: dict[str, Any] = {}

    def register_provider(self, provider: Any) -> None:
        """Add an operation. It remains callable at shutdown, for calls delivered just before."""
        super().register_provider(provider)
        self._operations[provider.method_name] = provider

    def stop(self) -> None:
        """Wait until the last call is answered, and close the reply connection."""
        super().stop()
        self.queue_consumer.stop()
        self._replies.close()

    @property
    def prefetch(self) -> int:
        """The prefetch count: one call per worker, so that waiting calls stay in the broker."""
        return settings().workers

    def setup(self) -> None:
        """Start consuming the service's RPC queue, which `declare.py` has already declared."""
        if self.queue is None:
            service = self.container.service_name
            self.queue = Queue(
                topology.rpc_queue(service),
                exchange=Exchange(topology.RPC_EXCHANGE, type="topic"),
                no_declare=True,
            )
            self.queue_consumer.register_provider(self)
            self._registered = True
            self._replies = Replies(settings().amqp_uri)

    def handle_message(self, body: None, message: Any) -> None:
        """Dispatch a call, dropping malformed or expired ones and rejecting unknown operations."""
        del body
        try:
            call = read_call(message)
            if call is None:
                self._drop(message, "malformed")
            elif call.late:
                self._drop(message, "late")
            else:
                self._dispatch(call, message)
        except Exception:
            log.exception("call_not_handled")
            self._drop(message, "failed")

    def _dispatch(self, call: Call, message: Any) -> None:
        if provider := self._operations.get(call.method):
            traffic.note_call()
            provider.handle_call(call, message)
            return
        self.answer(call, message, NO_SUCH_OPERATION)

    def _drop(self, message: Any, reason: str) -> None:
        RPC_DROPPED.labels(reason).inc()
        self.queue_consumer.ack_message(message)

    def answer(self, call: Call, message: Any, reply: str) -> None:
        """Send the JSON reply, then acknowledge the call.

        If sending fails, the caller times out.
        """
        try:
            self._replies.send(reply, to=call.reply_to, correlation_id=call.correlation_id)
        except Exception as problem:
            log.warning("reply_not_sent", operation=call.method, problem=type(problem).__name__)
        self.queue_consumer.ack_message(message)

    def requeue(self, message: Any) -> None:
        """Requeue a call for another process because this container is stopping."""
        self.queue_consumer.requeue_message(message)
