"""The RabbitMQ client: RPC calls to the services, and a subscription to their events."""

from gateway.platform.rpc.failures import (
    CallFailed,
    CallTimedOut,
    RemoteRefusal,
    ServiceUnavailable,
    or_none,
)
from gateway.platform.rpc.services import Services

__all__ = [
    "CallFailed",
    "CallTimedOut",
    "RemoteRefusal",
    "ServiceUnavailable",
    "Services",
    "or_none",
]
