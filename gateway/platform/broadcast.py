"""Typed messages between the gateway replicas, over the broker.

Delivery is best effort: a gateway that is disconnected neither sends nor receives. Use it only for
state that expires or that a gateway can do without.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol

from pydantic import BaseModel, ValidationError

from services.chassis.logging import logger

log = logger(__name__)


class Peers(Protocol):
    """A broadcast channel to the installation's other gateways."""

    def publish_to_peers(self, body: bytes) -> None:
        """Send a message to the running gateways. It is dropped if the broker is down."""

    def peers(self, callback: Callable[[bytes], None]) -> None:
        """Register a callback for messages from other gateways."""

    def on_connect(self, callback: Callable[[], None]) -> None:
        """Register a callback for each time that the broker connection is opened."""


class Broadcast[Body: BaseModel]:
    """One kind of message, identified by its class name. A release ignores unknown names."""

    def __init__(self, peers: Peers, kind: type[Body], on_message: Callable[[Body], None]) -> None:
        self._peers = peers
        self._kind = kind
        self._on_message = on_message
        self._prefix = f"{kind.__name__}\n".encode()
        peers.peers(self._receive)

    def send(self, message: Body) -> None:
        """Send a message to the other gateways, without waiting for them."""
        self._peers.publish_to_peers(self._prefix + message.model_dump_json().encode())

    def _receive(self, body: bytes) -> None:
        if not body.startswith(self._prefix):
            return
        try:
            message = self._kind.model_validate_json(body.removeprefix(self._prefix))
        except ValidationError:
            log.warning("peer_message_invalid", kind=self._kind.__name__)
            return
        self._on_message(message)
