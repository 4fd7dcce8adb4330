"""A compromised service cannot publish events as another service."""

from __future__ import annotations

from datetime import UTC, datetime

import pika
import pytest

from services.chassis.messages import Envelope
from services.chassis.transport import topology
from tests.support import seeded
from tests.support.waiting import until
from tests.wire.conftest import Probe
from tests.wire.services.probe.contract.operations import CountEffects, WriteNote

BOUND_KEY = "document_uploaded.v1"


def forged(text: str, source: str) -> Envelope:
    """Return a `NoteWritten` envelope that the probe did not publish."""
    return Envelope(
        id=seeded.identifier(),
        type="note_written.v1",
        source=source,
        utility="fjordby",
        aggregate=text,
        sequence=1,
        at=datetime.now(UTC),
        actor={},
        trace="",
        data={"text": text, "then": ""},
    )


@pytest.mark.parametrize(
    ("exchange", "key", "source"),
    [
        ("documents.events", BOUND_KEY, "probe"),
        ("documents.events", BOUND_KEY, "documents"),
        ("documents.events", "note_written.v1", "documents"),
        ("documents.events", "note_written.v1", "probe"),
        ("probe.events", BOUND_KEY, "probe"),
    ],
)
def test_event_from_the_wrong_publisher_has_no_effect(
    probe: Probe, exchange: str, key: str, source: str
) -> None:
    text = f"forged {exchange} {key} {source}"
    inbox = topology.inbox_queue("probe")
    with pika.BlockingConnection(pika.URLParameters(probe.testbed.amqp_admin)) as connection:
        channel = connection.channel()
        channel.queue_bind(inbox, exchange, key)  # as in a service that subscribes to both
        body = forged(text, source).model_dump_json().encode()
        channel.basic_publish(exchange, key, body)
        probe.call(WriteNote(text=f"after {text}"))
        until(
            lambda: probe.call(CountEffects(text=f"after {text}")).count == 1,
            what="the effect of the genuine event behind it",
        )
        dead = until(
            lambda: channel.basic_get(topology.dead_queue("probe"), auto_ack=True)[2],
            what="the dead letter",
        )
        channel.queue_unbind(inbox, exchange, key)
    assert dead == body
    assert probe.call(CountEffects(text=text)).count == 0
