"""Consumer setup times out when the broker accepts a connection and then stops responding."""

from __future__ import annotations

from contextlib import contextmanager
from typing import Any
from unittest.mock import Mock

import eventlet
import kombu.connection
import pytest
from eventlet.event import Event

from services.chassis.transport import raw_consumer
from services.chassis.transport.raw_consumer import ConsumerSetupTimeout, RawQueueConsumer


class Connection:
    """A fake connection that opens immediately and then never responds."""

    dropped = False

    def __enter__(self) -> Connection:
        return self

    def __exit__(self, *_: object) -> None:
        """Do nothing: there is nothing to release."""

    def ensure_connection(self, *_: Any, **__: Any) -> None:
        """Do nothing: the fake is always connected."""

    def collect(self) -> None:
        """Record that the connection was dropped without a close handshake."""
        self.dropped = True


@pytest.fixture
def connection(monkeypatch: pytest.MonkeyPatch) -> Connection:
    """Give the consumer a fake connection and a setup timeout of 50 ms."""
    made = Connection()
    monkeypatch.setattr(raw_consumer, "SETUP_TIMEOUT_SECONDS", 0.05)
    monkeypatch.setattr(RawQueueConsumer, "create_connection", lambda _: made)
    monkeypatch.setattr(RawQueueConsumer, "connect_max_retries", None)
    return made


@contextmanager
def patience() -> Any:
    """Fail the test if the block takes more than 20 seconds."""
    with eventlet.Timeout(20, AssertionError("waits for ever")):
        yield


def test_setup_times_out(connection: Connection) -> None:
    with (
        patience(),
        pytest.raises(ConsumerSetupTimeout),
        RawQueueConsumer().establish_connection(),
    ):
        Event().wait()  # simulates waiting for `basic.consume-ok`
    assert connection.dropped


def test_timeout_does_not_apply_once_the_consumer_is_ready(
    connection: Connection,
) -> None:
    consumer = RawQueueConsumer()
    with patience(), consumer.establish_connection() as established:
        assert consumer._setting_up.pending
        consumer.on_consume_ready(established, None, [])
        assert not consumer._setting_up.pending
    assert not connection.dropped


def test_only_the_first_setup_may_be_slow(connection: Connection) -> None:
    consumer = RawQueueConsumer()
    with consumer.establish_connection():
        eventlet.sleep(0.06)

    with pytest.raises(ConsumerSetupTimeout), consumer.establish_connection():
        eventlet.sleep(0.06)


def test_kombu_treats_the_timeout_as_a_connection_error() -> None:
    assert issubclass(
        ConsumerSetupTimeout, kombu.connection.Connection("amqp://").connection_errors
    )


def test_a_process_is_not_ready_until_it_consumes(connection: Connection) -> None:
    consumer = RawQueueConsumer()
    with consumer.establish_connection() as established:
        with pytest.raises(raw_consumer.NotConsuming):
            raw_consumer.ensure_consuming()
        consumer.on_consume_ready(established, None, [])
        raw_consumer.ensure_consuming()


def test_setup_does_not_begin_without_a_connection(connection, monkeypatch):
    monkeypatch.setattr(connection, "ensure_connection", Mock(side_effect=ConnectionRefusedError))
    with pytest.raises(ConnectionRefusedError), RawQueueConsumer().establish_connection():
        pass
