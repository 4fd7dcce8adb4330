"""Broker and database outages lose no events and use up no retry attempts.

These tests run on private servers, so that they do not disturb others.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator

import pika
import pytest

from deploy.local.testbed import Testbed
from gateway.platform.rpc import CallFailed, RemoteRefusal, Services, ServiceUnavailable
from services.chassis.messages import Nothing
from services.identity.contract.operations.housekeeping import Canary as NobodyRunsThis
from tests.support.waiting import until
from tests.wire.conftest import Probe, running_probe
from tests.wire.services.probe.contract.events import NoteWritten
from tests.wire.services.probe.contract.operations import CountEffects, CountNotes, Echo, WriteNote


@pytest.fixture(scope="module")
def rough() -> Iterator[Probe]:
    """Run the probe on private servers that the tests can stop."""
    with Testbed(only=("postgres", "rabbitmq")) as testbed, running_probe(testbed.here) as probe:
        yield probe


def answers(probe: Probe) -> bool:
    """Return whether a call to the probe succeeds."""
    try:
        return probe.call(Echo(text="there?")).text == "there?"
    except CallFailed:
        return False


def effects(probe: Probe, text: str) -> int:
    """Return how many times the note's event took effect."""
    return probe.call(CountEffects(text=text)).count


def test_broker_outage_fails_calls_fast_and_delays_events(
    rough: Probe,
) -> None:
    async def refused() -> bool:
        services = Services(rough.testbed.amqp_admin)
        await services.start()
        try:
            await services.call(Echo(text="gone"))
        except ServiceUnavailable:
            return True
        finally:
            await services.stop()
        return False

    assert answers(rough)
    rough.testbed.control.stop("rabbitmq")
    try:
        assert asyncio.run(refused())
        rough.sql(
            "INSERT INTO outbox (id, type, utility, aggregate, at, actor, trace, data) VALUES"
            " ('waits', 'note_written.v1', '', 'waits', now(), '{}', 't', '{\"text\": \"waits\"}')"
        )
    finally:
        rough.testbed.control.start("rabbitmq")
        rough.testbed.control.wait_ready("rabbitmq")
    until(lambda: answers(rough), within=30, what="calls")
    until(lambda: effects(rough, "waits") == 1, within=30, what="the waiting event")
    assert "reply_not_sent" not in rough.log(), "the first reply finds its connection dead"


def test_database_outage_delays_events_without_using_attempts(rough: Probe) -> None:
    from services.chassis.clock import now
    from services.chassis.messages import Envelope

    rough.testbed.control.stop("postgres")
    try:
        envelope = Envelope(
            id="held",
            type="note_written.v1",
            source="probe",
            utility="",
            aggregate="held",
            sequence=1,
            at=now(),
            actor={},
            trace="t",
            data={"text": "held"},
        )
        with pika.BlockingConnection(pika.URLParameters(rough.testbed.amqp_admin)) as connection:
            connection.channel().basic_publish(
                "probe.events", "note_written.v1", envelope.model_dump_json().encode()
            )
        with pytest.raises(RemoteRefusal) as refusal:
            rough.call(WriteNote(text="no database"))
        assert (refusal.value.code, refusal.value.kind) == ("Busy", "unavailable")
    finally:
        rough.testbed.control.start("postgres")
        rough.testbed.control.wait_ready("postgres")
    until(lambda: answers(rough), within=30, what="calls")
    until(lambda: effects(rough, "held") == 1, within=30, what="the held event")
    [(attempts,)] = rough.sql("SELECT attempts FROM inbox WHERE event_id = 'held'")
    assert attempts == 1
    assert rough.call(CountNotes(text="no database")).count == 0


def test_a_long_database_outage_leaves_the_events_with_the_broker(rough: Probe) -> None:
    with pika.BlockingConnection(pika.URLParameters(rough.testbed.amqp_admin)) as connection:
        channel = connection.channel()

        def waiting_and_consumers() -> tuple[int, int]:
            queue = channel.queue_declare("probe.inbox", passive=True).method
            return queue.message_count, queue.consumer_count

        rough.testbed.control.stop("postgres")
        try:
            rough.publish(*(NoteWritten(text=f"night {number}") for number in range(6)))
            until(lambda: waiting_and_consumers() == (6, 0), what="the consumer's pause")
        finally:
            rough.testbed.control.start("postgres")
            rough.testbed.control.wait_ready("postgres")
    until(lambda: answers(rough), what="calls")
    until(lambda: all(effects(rough, f"night {n}") == 1 for n in range(6)), what="the effects")


def test_call_to_a_service_that_is_not_running_is_unavailable(rough: Probe) -> None:
    async def asked() -> Nothing:
        services = Services(rough.testbed.amqp_admin)
        await services.start()
        try:
            await services.call(NobodyRunsThis())
        finally:
            await services.stop()
        return Nothing()

    with pytest.raises(ServiceUnavailable) as caught:
        asyncio.run(asked())
    assert caught.value.retry_after >= 1
