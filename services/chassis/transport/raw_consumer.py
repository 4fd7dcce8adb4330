"""nameko's queue consumer without decoding, so that a malformed message cannot crash a service."""

from __future__ import annotations

import socket
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

from amqp.exceptions import AMQPError
from eventlet.timeout import Timeout
from nameko.messaging import QueueConsumer

from services.chassis import clock
from services.chassis.connections import TCP_OPTIONS
from services.chassis.metrics import DEAD_LETTERS
from services.chassis.transport import topology

TRANSPORT_OPTIONS: dict[str, Any] = {
    "socket_settings": {getattr(socket, name): value for name, value in TCP_OPTIONS.items()}
}
DRAIN_SECONDS = 20.0
MAX_PAUSE_SECONDS = 2.0
SETUP_TIMEOUT_SECONDS = 5.0
FIRST_SETUP_FACTOR = 6
"""The first setup gets longer, as it shares the process with every periodic task's first run."""
COUNT_DEAD_SECONDS = 30.0
_consuming = False


class NotConsuming(Exception):
    """The process currently has no active consumer at the broker."""


def ensure_consuming() -> None:
    """Readiness check that raises NotConsuming; the gateway's canary checks the full path."""
    if not _consuming:
        raise NotConsuming


class ConsumerSetupTimeout(OSError):
    """Consumer setup timed out after connecting, which a just-started broker can cause."""


class RawQueueConsumer(QueueConsumer):
    """A queue consumer that passes undecoded messages to its providers and declares no queues."""

    def __init__(self) -> None:
        super().__init__()
        self._unanswered: set[Any] = set()
        self._drain_until = float("inf")
        self._paused: set[Any] = set()
        self._count_dead_at = 0.0
        self._setup_seconds = SETUP_TIMEOUT_SECONDS * FIRST_SETUP_FACTOR

    def handle_message(self, provider: Any, body: None, message: Any) -> None:
        """Pass a message to its provider in a new green thread."""
        if provider.drains:
            self._unanswered.add(message)
        super().handle_message(provider, body, message)

    def on_iteration(self) -> None:
        """Cancel consumers on request, and stop when the last is gone and its calls are answered.

        nameko would close the connection at once. The broker would then redeliver the calls in
        progress, and they would run a second time in another process.
        """
        self._cancel_consumers_if_requested()
        self._pause_and_resume()
        self._count_dead_letters()
        if not self._consumers:
            self._drain_until = min(self._drain_until, clock.monotonic() + DRAIN_SECONDS)
            self.should_stop = not self._unanswered or clock.monotonic() > self._drain_until

    def _pause_and_resume(self) -> None:
        """Follow each provider's `paused`. Only this thread may wait for the broker's replies."""
        for provider, consumer in list(self._consumers.items()):
            if provider.paused and provider not in self._paused:
                consumer.cancel()
                self._paused.add(provider)
            elif not provider.paused and provider in self._paused:
                self._paused.remove(provider)
                consumer.qos(prefetch_count=provider.prefetch)
                consumer.consume()

    def has_paused(self, provider: Any) -> bool:
        """Return whether the broker has stopped delivering to a provider that is `paused`."""
        return provider in self._paused

    def _count_dead_letters(self) -> None:
        if self._consumers and clock.monotonic() >= self._count_dead_at:
            self._count_dead_at = clock.monotonic() + COUNT_DEAD_SECONDS
            queue = topology.dead_queue(self.container.service_name)
            channel = next(iter(self._consumers.values())).channel
            DEAD_LETTERS.set(channel.queue_declare(queue, passive=True).message_count)

    def get_consumers(self, consumer_cls: Any, channel: Any) -> Any:
        """Create one consumer per provider, each with its own prefetch count."""
        del channel
        self._paused.clear()
        for provider in self._providers:
            consumer = consumer_cls(
                queues=[provider.queue],
                on_message=partial(self.handle_message, provider, None),
                prefetch_count=provider.prefetch,
            )
            self._consumers[provider] = consumer
        return self._consumers.values()

    @contextmanager
    def establish_connection(self) -> Iterator[Any]:
        """Connect with short retry intervals, instead of kombu's backoff of up to 30 seconds.

        kombu has no timeout for consumer setup, so a slow setup is abandoned and retried on a new
        connection. A failed connection is dropped without a close handshake, which has no timeout
        either.
        """
        global _consuming  # noqa: PLW0603 - one consumer per process
        _consuming = False
        with self.create_connection() as connection:
            connection.ensure_connection(
                self.on_connection_error,
                self.connect_max_retries,
                interval_start=0.2,
                interval_step=0.4,
                interval_max=MAX_PAUSE_SECONDS,
            )
            self._setting_up = Timeout(self._setup_seconds, ConsumerSetupTimeout())
            self._setup_seconds = SETUP_TIMEOUT_SECONDS
            try:
                yield connection
            except Exception:
                connection.collect()
                raise
            finally:
                self._setting_up.cancel()

    def on_consume_ready(self, connection: Any, channel: Any, consumers: Any, **more: Any) -> None:
        """Cancel the setup timeout and mark the process as consuming."""
        global _consuming  # noqa: PLW0603 - one consumer per process
        self._setting_up.cancel()
        super().on_consume_ready(connection, channel, consumers, **more)
        _consuming = True

    def ack_message(self, message: Any) -> None:
        """Acknowledge a message, unless its connection is lost."""
        self._settle(message, message.ack)

    def requeue_message(self, message: Any) -> None:
        self._settle(message, message.requeue)

    def reject_message(self, message: Any) -> None:
        """Dead-letter a message, using reject rather than nack so that every broker counts it."""
        self._settle(message, partial(message.reject, requeue=False))

    def _settle(self, message: Any, send: Callable[[], None]) -> None:
        if message.channel is not None and message.channel.connection:
            # The broker requeues the messages of a lost connection. eventlet raises EOFError in a
            # writer whose socket another green thread closes.
            with suppress(AMQPError, OSError, EOFError):
                send()
        self._unanswered.discard(message)
