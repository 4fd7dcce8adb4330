"""The account's queue at Fiks IO, consumed over a connection that stays open."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

import pika
from pika import exceptions
from pika.adapters.utils.connection_workflow import AMQPConnectorException

from services.chassis import clock
from services.chassis.connections import TCP_OPTIONS
from services.documents.archive.fiks_io.https import one_line
from services.documents.archive.fiks_io.maskinporten import Maskinporten
from services.documents.archive.fiks_io.settings import FiksIoSettings
from services.documents.archive.port import ArchiveRefusedError, ArchiveUnavailableError

AMQPS_PORT = 5671
HEARTBEAT_SECONDS, CONNECT_SECONDS = 60, 10
ACCESS_REFUSED, NOT_FOUND = 403, 404
BROKEN = (exceptions.AMQPError, AMQPConnectorException, OSError)
LOGIN_FAILED = (exceptions.ProbableAuthenticationError, exceptions.ProbableAccessDeniedError)


@dataclass(frozen=True)
class Delivery:
    """An unacknowledged message. `received_at` is monotonic."""

    tag: int
    headers: dict[str, str]
    body: bytes
    received_at: float


class Inbox:
    """A consumer for one thread, which must call `peek` at least once per heartbeat.

    Fiks IO checks the token at login only, so each new connection gets a current one. After an
    ArchiveUnavailableError or ArchiveRefusedError the next `peek` connects again.
    """

    def __init__(self, settings: FiksIoSettings, tokens: Maskinporten) -> None:
        self._settings, self._tokens = settings, tokens
        self._url = urlsplit(settings.fiks_io_amqp_url)
        self._queue = f"fiksio.konto.{settings.fiks_io_account_id}"
        self._connection: Any = None
        self._channel: Any = None
        self._delivery: Delivery | None = None

    def peek(self, seconds: float) -> Delivery | None:
        """Wait for a message. The same one is returned until `acknowledge` or `close`."""
        with self._translated_errors():
            if self._connection is None:
                self._subscribe()
            self._connection.process_data_events(0 if self._delivery else seconds)
            if not (self._channel.is_open and self._channel.consumer_tags):
                raise exceptions.ConsumerCancelled
        return self._delivery

    def acknowledge(self, delivery: Delivery) -> None:
        """Remove the message from the queue."""
        self._delivery = None
        with self._translated_errors():
            self._channel.basic_ack(delivery.tag)

    def close(self) -> None:
        """Close the connection, which returns an unacknowledged message to the queue."""
        connection, self._connection, self._delivery = self._connection, None, None
        if connection is not None:
            with suppress(*BROKEN):
                connection.close()

    def _subscribe(self) -> None:
        self._connection = self._log_in()
        self._channel = self._connection.channel()
        # One at a time: a lost connection costs every prefetched message one of its deliveries.
        self._channel.basic_qos(prefetch_count=1)
        self._channel.basic_consume(self._queue, self._on_message)

    def _log_in(self) -> Any:
        """Connect, and try once more with a new token if the login is refused."""
        for _ in range(2):
            token = self._tokens.token()
            try:
                return pika.BlockingConnection(self._parameters(token))
            except LOGIN_FAILED as error:
                # pika also raises these if the connection merely breaks during the login.
                if "ConnectionClosedByBroker" not in str(error):
                    raise
                self._tokens.discard(token)
        raise ArchiveRefusedError("credentials", f"{self._url.netloc} refused the login")

    def _parameters(self, token: str) -> pika.ConnectionParameters:
        user = self._settings.fiks_io_integration_id
        password = self._settings.fiks_io_integration_password.get_secret_value()
        return pika.ConnectionParameters(
            host=str(self._url.hostname),
            port=self._url.port or AMQPS_PORT,
            credentials=pika.PlainCredentials(user, f"{password} {token}"),
            ssl_options=pika.SSLOptions(self._settings.tls_context(), self._url.hostname),
            client_properties={"connection_name": "entreprenorportalen"},
            heartbeat=HEARTBEAT_SECONDS,
            socket_timeout=CONNECT_SECONDS,
            stack_timeout=CONNECT_SECONDS,
            tcp_options=TCP_OPTIONS,
        )

    def _on_message(self, _channel: object, method: Any, properties: Any, body: bytes) -> None:
        headers = {_text(name): _text(value) for name, value in (properties.headers or {}).items()}
        self._delivery = Delivery(method.delivery_tag, headers, body, clock.monotonic())

    @contextmanager
    def _translated_errors(self) -> Iterator[None]:
        try:
            yield
        except BROKEN as error:
            self.close()
            detail = one_line(f"{self._url.netloc}: {error!r}")
            if _is_wrong_account(error):
                raise ArchiveRefusedError("credentials", detail) from error
            raise ArchiveUnavailableError(detail) from error


def _is_wrong_account(error: Exception) -> bool:
    if not isinstance(error, exceptions.ChannelClosedByBroker):
        return False
    # RabbitMQ also reports 404 while a queue's node is down, but with another text.
    missing = error.reply_code == NOT_FOUND and "no queue" in error.reply_text
    return missing or error.reply_code == ACCESS_REFUSED


def _text(value: object) -> str:
    return value.decode(errors="replace") if isinstance(value, bytes) else str(value)
