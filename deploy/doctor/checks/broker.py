"""A process's login and permissions in RabbitMQ. No message is published or consumed."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from urllib.parse import urlsplit

import pika
from pika.adapters.blocking_connection import BlockingChannel
from pika.exceptions import (
    AMQPError,
    ChannelClosedByBroker,
    ProbableAccessDeniedError,
    ProbableAuthenticationError,
)
from pika.spec import ACCESS_REFUSED, NOT_FOUND

from deploy.doctor.check import TIMEOUT_SECONDS, Problem
from deploy.rabbitmq.definitions import CALLS, SERVICES
from services.chassis.ids import new_id
from services.chassis.messages import events_exchange
from services.chassis.settings import settings
from services.chassis.transport import topology


@dataclass(frozen=True)
class Need:
    """A required broker permission, with a probe that fails with 403 if it is missing."""

    permission: str
    resource: str
    attempt: Callable[[BlockingChannel], object]


def check_broker() -> Iterator[Problem]:
    """Check that the process can log in to the broker and use its exchanges and queues."""
    uri, process = settings().amqp_uri, os.environ.get("PROCESS", settings().service)
    try:
        parameters = pika.URLParameters(uri)
    except ValueError, IndexError:
        yield Problem("invalid_url", {"process": process})
        return
    parameters.socket_timeout = parameters.blocked_connection_timeout = TIMEOUT_SECONDS
    try:
        connection = pika.BlockingConnection(parameters)
    except ProbableAuthenticationError, ProbableAccessDeniedError:
        yield Problem("rejected", {"process": process})
        return
    except AMQPError, OSError:
        yield Problem("unreachable", {"server": f"{parameters.host}:{parameters.port}"})
        return
    with connection:
        codes = {need: _reply_code(connection, need.attempt) for need in _needs(settings().service)}
        if NOT_FOUND in codes.values():
            yield Problem("not_declared")
        refused = [need for need, code in codes.items() if code == ACCESS_REFUSED]
        for permission, resource in sorted({(need.permission, need.resource) for need in refused}):
            values = {"permission": permission, "resource": resource}
            yield Problem("no_permission", {"user": urlsplit(uri).username or "", **values})
        if settings().service == "gateway" and any(
            _reply_code(connection, partial(_count_consumers, service)) == ACCESS_REFUSED
            for service in SERVICES
        ):
            yield Problem("cannot_count", level="warning")


def _needs(service: str) -> list[Need]:
    if service == "topology":
        return [_bind(f"topology.{new_id()}", CALLS, "doctor")]
    if service == "lifeline":
        return [_read("lifeline.standdown")]
    if service == "gateway":
        replies, events = f"reply.gateway.{new_id()}", f"gateway.events.{new_id()}"
        return [
            _bind(replies, CALLS, replies),
            *(_bind(events, events_exchange(each), "doctor") for each in SERVICES),
            *(_write(CALLS, f"{each}.canary") for each in SERVICES),
            _write(topology.PEERS_EXCHANGE, ""),
        ]
    queues = (topology.rpc_queue, topology.inbox_queue, topology.express_queue)
    return [
        *(_read(queue(service)) for queue in queues),
        _write(CALLS, "reply.gateway.doctor"),
        _write(events_exchange(service), "doctor"),
    ]


def _read(queue: str) -> Need:
    """Probe read access to a queue without consuming a message.

    The probe has an invalid consumer priority, which the broker rejects after checking permissions.
    """

    def attempt(channel: BlockingChannel) -> None:
        channel.basic_consume(queue, lambda *_: None, arguments={"x-priority": "doctor"})

    return Need("read", queue, attempt)


def _write(exchange: str, routing_key: str) -> Need:
    """Probe write access without delivering: the message is published but never committed."""

    def attempt(channel: BlockingChannel) -> None:
        channel.tx_select()
        channel.basic_publish(exchange, routing_key, b"")
        channel.tx_rollback()

    return Need("write", exchange, attempt)


def _bind(queue: str, exchange: str, routing_key: str) -> Need:
    """Probe bind access with an exclusive queue, which is deleted with the connection."""

    def attempt(channel: BlockingChannel) -> None:
        channel.queue_declare(queue, exclusive=True)
        channel.queue_bind(queue, exchange, routing_key)

    return Need("bind", exchange, attempt)


def _count_consumers(service: str, channel: BlockingChannel) -> None:
    channel.queue_declare(topology.rpc_queue(service), passive=True)


def _reply_code(
    connection: pika.BlockingConnection, attempt: Callable[[BlockingChannel], object]
) -> int | None:
    """Return the broker's error code for the attempt, or None if it succeeded."""
    try:
        with connection.channel() as channel:
            attempt(channel)
    except ChannelClosedByBroker as refusal:
        return int(refusal.reply_code)
    return None
