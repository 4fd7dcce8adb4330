"""`python -m services.chassis.transport.declare`: declare the broker topology before start-up."""

from __future__ import annotations

from typing import Any

import pika
from pika.adapters.blocking_connection import BlockingChannel
from pika.exceptions import ChannelClosedByBroker
from pika.spec import PRECONDITION_FAILED

from services.chassis.logging import logger, set_up
from services.chassis.messages import events_exchange
from services.chassis.settings import settings
from services.chassis.transport import topology
from services.chassis.transport.bindings import Bindings, stored

log = logger(__name__)

CONNECTION_ATTEMPTS, SECONDS_BETWEEN_ATTEMPTS = 6000, 0.3
"""Retry for half an hour: the broker starts at the same time, and slowly on a busy machine."""
LIFELINES_EXCHANGE = "lifeline.events"
LIFELINES_QUEUE = "lifeline.standdown"
LIFELINE_EVENTS = (
    ("notify", "page_accepted.v1"),
    ("notify", "incident_acknowledged.v1"),
    ("notify", "incident_resolved.v1"),
    ("notify", "source_resolved.v1"),
    ("notify", "on_call_changed.v1"),
    ("cases", "order_placed.v1"),
)
"""The publishers and types of the events that start, cancel or redirect the lifeline's calls."""


def declare(channel: BlockingChannel) -> None:
    """Declare the whole topology: exchanges, then each service's queues and their bindings."""
    bindings = stored()
    declare_gateways(channel)
    for service in topology.SERVICES:
        declare_exchanges(channel, service)
    for service in topology.SERVICES:
        declare_queues(channel, service, bindings)
    declare_lifelines(channel)
    declare_transient_queue(channel, topology.DISCARD_QUEUE, {"x-max-length": 0})
    for exchange, key in _routes(bindings, topology.DISCARD_QUEUE):
        channel.queue_bind(topology.DISCARD_QUEUE, exchange, key)


def declare_lifelines(channel: BlockingChannel) -> None:
    """Declare the lifelines' shared queue, and the exchange that gives each its own copy."""
    channel.queue_declare(LIFELINES_QUEUE, durable=True, arguments=topology.quorum("notify"))
    channel.exchange_declare(LIFELINES_EXCHANGE, "fanout", durable=True, internal=True)
    for source, event_type in LIFELINE_EVENTS:
        channel.queue_bind(LIFELINES_QUEUE, events_exchange(source), event_type)
        channel.exchange_bind(LIFELINES_EXCHANGE, events_exchange(source), event_type)


def declare_transient_queue(channel: BlockingChannel, name: str, arguments: dict[str, Any]) -> None:
    """Declare a queue whose messages need not survive a restart.

    A classic queue is cheaper, but is unavailable while its one node is down, so a cluster gets a
    quorum queue. A queue's type cannot be changed: one of the other type is replaced.
    """
    if settings().broker_clustered:
        arguments = {**arguments, "x-queue-type": "quorum"}
    try:
        with channel.connection.channel() as attempt:
            attempt.queue_declare(name, durable=True, arguments=arguments)
    except ChannelClosedByBroker as refusal:
        if refusal.reply_code != PRECONDITION_FAILED:
            raise
        log.warning("queue_replaced", queue=name, reason=refusal.reply_text)
        channel.queue_delete(name)
        channel.queue_declare(name, durable=True, arguments=arguments)


def declare_gateways(channel: BlockingChannel) -> None:
    """Declare the exchanges for the gateways' RPC calls and for broadcasts between gateways."""
    channel.exchange_declare(topology.RPC_EXCHANGE, "topic", durable=True)
    channel.exchange_declare(topology.PEERS_EXCHANGE, "fanout", durable=True)


def declare_exchanges(channel: BlockingChannel, service: str) -> None:
    """Declare a service's event exchange and dead-letter exchange."""
    channel.exchange_declare(events_exchange(service), "topic", durable=True)
    channel.exchange_declare(topology.dead_exchange(service), "fanout", durable=True)


def declare_queues(channel: BlockingChannel, service: str, bindings: Bindings) -> None:
    """Declare and bind a service's RPC queue, its two event queues and its dead-letter queue.

    Removed subscriptions are not unbound: the inbox records their events without running a handler.
    """
    calls = topology.rpc_queue(service)
    declare_transient_queue(channel, calls, {})
    channel.queue_bind(calls, topology.RPC_EXCHANGE, f"{service}.*")
    channel.queue_declare(
        topology.dead_queue(service), durable=True, arguments={"x-queue-type": "quorum"}
    )
    channel.queue_bind(topology.dead_queue(service), topology.dead_exchange(service), "#")
    queues = topology.inbox_queue(service), topology.express_queue(service)
    for queue in queues:
        channel.queue_declare(queue, durable=True, arguments=topology.quorum(service))
    for bound, other in (queues, queues[::-1]):
        for exchange, key in _routes(bindings, bound):
            channel.queue_bind(bound, exchange, key)
            channel.queue_unbind(other, exchange, key)  # an earlier release may have bound it


def _routes(bindings: Bindings, queue: str) -> list[tuple[str, str]]:
    """Return the exchange and routing key of each event that a queue receives."""
    return [(events_exchange(x), key) for x, keys in bindings[queue].items() for key in keys]


def main() -> None:
    """Connect as the topology user once the broker is up, declare the topology and exit."""
    set_up("declare")
    parameters = pika.URLParameters(settings().amqp_uri)
    parameters.connection_attempts = CONNECTION_ATTEMPTS
    parameters.retry_delay = SECONDS_BETWEEN_ATTEMPTS
    with pika.BlockingConnection(parameters) as connection:
        declare(connection.channel())
    log.info("topology_declared")


if __name__ == "__main__":
    main()
