"""nameko's queue consumer without decoding, so that a malformed message cannot crash a service."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from amqp.exceptions import AMQPError
from eventlet.timeout import Timeout
from nameko.messaging import QueueConsumer

MAX_PAUSE_SECONDS = 2.0
SETUP_TIMEOUT_SECONDS = 5.0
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

    def get_consumers(self, consumer_cls: Any, channel: Any) -> Any:
        """Create one consumer per provider, each with its own prefetch count."""
        del channel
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
        connection. The old one is dropped without a close handshake, which the broker may not
        answer.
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
            self._setting_up = Timeout(SETUP_TIMEOUT_SECONDS, ConsumerSetupTimeout())
            try:
                yield connection
            except ConsumerSetupTimeout:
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

    def reject_message(self, message: Any) -> None:
        """Dead-letter a message, using reject rather than nack so that every broker counts it."""
        if message.channel is not None and message.channel.connection:
            try:
                message.reject(requeue=False)
            except (AMQPError, OSError):
                return  # the broker has already requeued it
