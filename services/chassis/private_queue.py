"""The queue through which one replica receives its own copy of events while it runs."""

from __future__ import annotations

from typing import Any
from uuid import uuid4

from services.chassis.settings import settings

MAX_LENGTH = 10_000
UNUSED_MILLISECONDS = 60_000


class PrivateQueue:
    """An exclusive queue, or an expiring quorum queue if the broker is a cluster.

    An exclusive queue exists on one node. While that node is unreachable, RabbitMQ rejects every
    event that is routed to the queue, which stops the publishing service's relay.
    """

    def __init__(self, prefix: str) -> None:
        self._prefix = prefix
        self._lasting_name = f"{prefix}.{uuid4().hex}"

    def declaration(self) -> dict[str, Any]:
        """Return the arguments of pika's `queue_declare` for a new connection."""
        limit = {"x-max-length": MAX_LENGTH}
        if not settings().broker_clustered:
            # A new name, because the broker may not have noticed yet that the old owner is gone.
            name = f"{self._prefix}.{uuid4().hex}"
            return {"queue": name, "exclusive": True, "auto_delete": True, "arguments": limit}
        # The same name, because declaring a new quorum queue waits for an unreachable node.
        arguments = {
            **limit,
            "x-queue-type": "quorum",
            "x-expires": UNUSED_MILLISECONDS,
            "x-delivery-limit": 0,  # a redelivered event would arrive after newer ones
        }
        return {"queue": self._lasting_name, "durable": True, "arguments": arguments}
