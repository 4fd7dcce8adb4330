"""The `Archive` protocol over Fiks IO."""

from __future__ import annotations

import tempfile
from collections.abc import Callable
from uuid import UUID

from services.chassis import clock
from services.chassis.logging import logger
from services.documents.archive.fiks_io import asice, cms, keys
from services.documents.archive.fiks_io.api import Api
from services.documents.archive.fiks_io.https import Https, one_line
from services.documents.archive.fiks_io.inbox import Delivery, Inbox
from services.documents.archive.fiks_io.maskinporten import Maskinporten
from services.documents.archive.fiks_io.settings import FiksIoSettings
from services.documents.archive.port import (
    ArchiveRefusedError,
    ArchiveUnavailableError,
    OutgoingMessage,
    Reply,
)

log = logger(__name__)
MAX_MESSAGE_BYTES = 5 * 10**9
TTL_MILLISECONDS = 7 * 24 * 3600 * 1000
"""Both are Fiks IO's own: its size limit and its default lifetime."""
RECEIVE_SECONDS, WAIT_SECONDS = 1.0, 0.25
HOLD_SECONDS = 300.0
"""How long a reply that cannot be handled is retried before it costs one of its three deliveries.
"""
CORRELATION_HEADERS = ("klientKorrelasjonsId", "klientKorrelasjonId")
"""A reply repeats this header, whereas its `klientMeldingId` is its own. Older Java clients use the
second spelling.
"""


class FiksIo:
    """Sends from one Fiks IO account and consumes the replies to it."""

    def __init__(self, settings: FiksIoSettings) -> None:
        self._settings = settings
        self._identity = settings.identity()
        self._keys = keys.private_keys(settings.fiks_io_private_key.get_secret_value())
        self._https = Https(settings.tls_context())
        tokens = Maskinporten(settings, self._identity, self._https)
        self._api = Api(settings, self._https, tokens)
        self._inbox = Inbox(settings, tokens)

    def send(self, message: OutgoingMessage) -> str:
        """Sign, encrypt and upload the message. It needs its own size in `STAGING_DIR`."""
        recipient = _uuid(message.recipient)
        if recipient is None:
            raise ArchiveRefusedError("recipient", "the archive's account id is not a UUID")
        try:
            _check_files(message)
            certificate = self._api.certificate_of(recipient)
            if folder := self._settings.staging_dir:
                folder.mkdir(parents=True, exist_ok=True)
            with tempfile.TemporaryFile(dir=folder) as container:
                asice.write(container, message.files, self._identity)
                payload = cms.Envelope(container, container.tell(), certificate)
                return self._api.send(self._metadata(message, recipient), payload)
        except OSError as error:
            raise ArchiveUnavailableError(f"packing failed: {error.strerror}") from error

    def receive(self, handle: Callable[[Reply], None]) -> int:
        """Pass replies to `handle`. If it raises, the next call passes the same reply again."""
        count, deadline = 0, clock.monotonic() + RECEIVE_SECONDS
        while delivery := self._inbox.peek(WAIT_SECONDS):
            try:
                if reply := self._reply(delivery):
                    handle(reply)
                    count += 1
            except Exception:
                if clock.monotonic() - delivery.received_at > HOLD_SECONDS:
                    self._inbox.close()  # requeues it, perhaps for another replica
                raise
            self._inbox.acknowledge(delivery)
            if clock.monotonic() >= deadline:
                break
        return count

    def close(self) -> None:
        """Close the connections. No `receive` may be running."""
        self._inbox.close()
        self._https.close()

    def _metadata(self, message: OutgoingMessage, recipient: UUID) -> dict[str, object]:
        return {
            "avsenderKontoId": self._settings.fiks_io_account_id,
            "mottakerKontoId": str(recipient),
            "meldingType": message.type,
            "ttl": TTL_MILLISECONDS,
            "headere": dict.fromkeys(("klientMeldingId", *CORRELATION_HEADERS), message.id),
        }

    def _reply(self, delivery: Delivery) -> Reply | None:
        headers = delivery.headers
        kind, answers = one_line(headers.get("type", "")), _uuid(headers.get("svar-til", ""))
        if not (kind and answers):
            log.warning("fiks_io_message_ignored", type=kind)
            return None
        repeated = (headers.get(f"egendefinert-header.{name}", "") for name in CORRELATION_HEADERS)
        message_id = next((each for each in repeated if _uuid(each)), None)
        try:
            xml = self._xml(delivery)
        except cms.InvalidPayloadError as error:
            log.warning("fiks_io_reply_invalid", answers=str(answers), problem=str(error))
            xml = None
        return Reply(kind, str(answers), message_id, xml)

    def _xml(self, delivery: Delivery) -> bytes | None:
        document = _uuid(delivery.headers.get("dokumentlager-id", ""))
        payload = self._api.download(document) if document else delivery.body
        if not payload:
            return None
        files = asice.read(cms.decrypt(payload, self._keys))
        found = [content for name, content in files.items() if name.lower().endswith(".xml")]
        if len(found) > 1:
            raise cms.InvalidPayloadError("the reply has several XML files")
        return found[0] if found else None


def _check_files(message: OutgoingMessage) -> None:
    for name in message.files:
        if not asice.is_valid_name(name):
            raise ArchiveRefusedError("rejected", one_line(f"invalid file name {name!r}"))
    size = sum(path.stat().st_size for path in message.files.values())
    if size > MAX_MESSAGE_BYTES:
        raise ArchiveRefusedError("too_large", f"{size} bytes; the limit is {MAX_MESSAGE_BYTES}")


def _uuid(text: str) -> UUID | None:
    try:
        return UUID(text)
    except ValueError:
        return None
