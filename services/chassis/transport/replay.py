"""`python -m services.chassis.transport.replay`: move dead-lettered events to the service's inbox.

It runs with the service's own settings. The service then handles each event once, as usual.
Messages that it has rejected as invalid stay in the queue.
"""

from __future__ import annotations

import sys

import pika
from pika.adapters.blocking_connection import BlockingChannel

from services.chassis.db import inbox
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Envelope
from services.chassis.settings import settings
from services.chassis.transport import topology


def replay(channel: BlockingChannel, service: str) -> tuple[int, int]:
    """Return how many messages were moved, and how many return to the queue when it is closed."""
    moved = left = 0
    while True:
        method, properties, body = channel.basic_get(topology.dead_queue(service))
        if not (method and properties):
            return moved, left
        if envelope := _undelivered_event(properties, body or b""):
            with begin(Actor.system(service)) as work:
                inbox.store(work.session, envelope, work.now)
            channel.basic_ack(method.delivery_tag or 0)
            moved += 1
        else:
            left += 1


def _undelivered_event(properties: pika.BasicProperties, body: bytes) -> Envelope | None:
    """Return the event if it used up its deliveries. The broker writes the first `x-death`."""
    try:
        death = (properties.headers or {})["x-death"][0]
        envelope = Envelope.received(body, death["exchange"], death["routing-keys"][0])
    except LookupError, ValueError:
        return None
    return envelope if death["reason"] == "delivery_limit" else None


def main() -> None:
    with pika.BlockingConnection(pika.URLParameters(settings().amqp_uri)) as connection:
        moved, left = replay(connection.channel(), settings().service)
    sys.stdout.write(f"Events moved to the inbox: {moved}. Invalid messages left: {left}.\n")


if __name__ == "__main__":
    main()
