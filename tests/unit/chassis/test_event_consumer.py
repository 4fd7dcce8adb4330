"""How the event consumer batches, orders, acknowledges and returns its messages."""

from __future__ import annotations

from typing import Any
from unittest.mock import Mock

import eventlet
import pytest
from sqlalchemy.exc import OperationalError

from services.chassis import clock
from services.chassis.transport import event_consumer
from services.chassis.transport.event_consumer import EventConsumer
from services.chassis.transport.event_handler import DatabaseUnavailable
from services.chassis.transport.raw_consumer import RawQueueConsumer
from tests.unit.chassis.envelopes import envelope


@pytest.fixture
def sleep(monkeypatch: pytest.MonkeyPatch) -> Mock:
    """Replace sleeping, which alone advances the clock."""
    fake = Mock()
    monkeypatch.setattr(eventlet, "sleep", fake)
    monkeypatch.setattr(clock, "monotonic", lambda: sum(x.args[0] for x in fake.call_args_list))
    return fake


@pytest.fixture
def consumer(sleep: Mock) -> Any:
    """A consumer with a fake handler, whose subscription at the broker is `subscription`."""
    made: Any = EventConsumer()
    made.handler, made.subscription, made.queue_consumer = Mock(), Mock(), RawQueueConsumer()
    made.container = made.queue_consumer.container = Mock(service_name="probe")
    made.subscription.channel.queue_declare.return_value.message_count = 0
    made.need()
    made.queue_consumer.get_consumers(lambda **_: made.subscription, None)
    return made


def message(note: str, sequence: int, **delivery: object) -> Mock:
    usual = {"exchange": "probe.events", "routing_key": "note_written.v1", "redelivered": False}
    return Mock(body=envelope(note, sequence).model_dump_json(), delivery_info=usual | delivery)


def deliver(consumer: Any, *messages: Mock) -> None:
    for each in messages:
        consumer.handle_message(None, each)


def transactions(consumer: Any) -> list[str | list[str]]:
    """Return the id of each event that was handled alone, and a list for each batch."""
    return [
        given[0].id if name == "take" else [each.id for each in given[0]]
        for name, given, _ in consumer.handler.method_calls
        if name in ("take", "take_all")
    ]


@pytest.mark.parametrize("origin", [{"exchange": "cases.events"}, {"routing_key": "other.v1"}])
def test_an_event_that_misstates_its_origin_is_dead_lettered(consumer, origin):
    deliver(consumer, forged := message("a", 1, **origin))

    forged.reject.assert_called_once_with(requeue=False)
    assert transactions(consumer) == []


@pytest.mark.parametrize(
    ("is_redelivered", "batch_succeeds", "expected"),
    [
        (False, True, [["a2", "a3"]]),
        (False, False, [["a2", "a3"], "a2", "a3"]),
        (True, True, ["a2", "a3"]),
    ],
)
def test_events_wait_for_their_aggregate_and_share_a_transaction_if_they_can(
    consumer, is_redelivered, batch_succeeds, expected
):
    later = [message("a", 2), message("a", 3, redelivered=is_redelivered), message("b", 4)]

    def take(event, **_):
        if event.id == "a1":
            deliver(consumer, *later)

    consumer.handler.take.side_effect = take
    consumer.handler.take_all.return_value = batch_succeeds
    deliver(consumer, message("a", 1))

    assert transactions(consumer) == ["a1", "b4", *expected]
    assert [each.ack.call_count for each in later] == [1, 1, 1]


def test_an_event_waits_for_others_only_in_a_burst(consumer, sleep):
    sleep.side_effect = lambda _: deliver(consumer, message("b", 9))
    deliver(consumer, *(message("a", number) for number in range(1, 9)))

    assert transactions(consumer)[6:] == ["a7", ["a8", "b9"]]


def test_a_message_from_a_lost_connection_is_left_to_the_broker(consumer):
    event, forged = message("a", 1), message("a", 2, exchange="cases.events")
    event.channel.connection = forged.channel.connection = None
    deliver(consumer, event, forged)

    assert (transactions(consumer), event.method_calls, forged.method_calls) == ([], [], [])


def test_a_long_database_outage_pauses_the_consumer_until_it_is_over(consumer, sleep, monkeypatch):
    broker, subscription = consumer.queue_consumer, consumer.subscription
    consumer.handler.take.side_effect = DatabaseUnavailable
    sleep.side_effect = lambda _: clock.monotonic() > 15 and broker.on_iteration()
    deliver(consumer, event := message("a", 1))
    assert (subscription.cancel.call_count, event.requeue.call_count, event.ack.call_count) == (
        1,
        1,
        0,
    )

    monkeypatch.setattr(event_consumer, "is_database_up", Mock(side_effect=[False, True]))
    [wait_for_database] = consumer.container.spawn_managed_thread.call_args_list
    wait_for_database.args[0]()
    broker.on_iteration()
    broker.on_iteration()
    assert (subscription.cancel.call_count, subscription.consume.call_count) == (1, 1)


def test_a_full_disk_pauses_the_consumer_although_the_database_answers(
    consumer, sleep, monkeypatch
):
    broker, full = consumer.queue_consumer, DatabaseUnavailable()
    full.__cause__ = OperationalError("", None, Mock(pgcode="53100"))
    monkeypatch.setattr(event_consumer, "is_database_up", lambda: True)
    consumer.handler.take.side_effect = full
    sleep.side_effect = lambda _: clock.monotonic() > 15 and broker.on_iteration()
    deliver(consumer, message("a", 1))

    consumer.handler.take.side_effect, paused = [full, full, None], []
    sleep.side_effect = lambda _: paused.append(consumer.paused)
    consumer.container.spawn_managed_thread.call_args.args[0]()
    assert (paused, consumer.paused) == ([True, True], False)


def test_dead_letters_are_counted_twice_a_minute(consumer, sleep):
    for seconds, counts in ((0, 1), (29, 1), (2, 2)):
        sleep(seconds)
        consumer.queue_consumer.on_iteration()
        assert consumer.subscription.channel.queue_declare.call_count == counts
