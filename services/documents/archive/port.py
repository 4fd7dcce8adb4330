"""The interface between the hand-over and a transport to the archive."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Literal, Protocol


@dataclass(frozen=True)
class OutgoingMessage:
    """A Fiks Arkiv message with its files."""

    id: str
    """A UUID that is the same each time this message is sent (`klientMeldingId`)."""
    utility: str
    recipient: str
    """The archive's Fiks IO account. A folder ignores it."""
    type: str
    """The message type, such as `no.ks.fiks.arkiv.v1.arkivering.arkivmelding.opprett`."""
    files: Mapping[str, Path]
    """`arkivmelding.xml` and the documents, by their names in the message."""
    kommunenr: str = ""
    """The municipality whose archive this is for; empty for the main archive."""


@dataclass(frozen=True)
class Reply:
    """An answer from the archive or from the transport."""

    type: str
    answers: str
    """The id that `Archive.send` returned for the answered message (`svar-til`)."""
    message_id: str | None
    """The `OutgoingMessage.id` of the answered message, if the reply repeats it."""
    xml: bytes | None
    """The reply's XML. None if its type has none, or if it could not be decrypted or verified."""


class ArchiveUnavailableError(Exception):
    """A temporary failure. The message may have arrived; sending it again is safe."""


class ArchiveRefusedError(Exception):
    """A failure that a person must correct before the message is sent again."""

    def __init__(
        self, cause: Literal["credentials", "recipient", "too_large", "rejected"], detail: str
    ) -> None:
        super().__init__(f"{cause}: {detail}")
        self.cause = cause
        self.detail = detail


class Archive(Protocol):
    """A transport to the archive. One thread sends and another receives."""

    def send(self, message: OutgoingMessage) -> str:
        """Deliver the message and return the transport's id for it.

        Raises ArchiveUnavailableError, ArchiveRefusedError.
        """

    def receive(self, handle: Callable[[Reply], None]) -> int:
        """Pass waiting replies to `handle` and return their number, within about a second.

        A reply is acknowledged after `handle` returns, so it may be delivered more than once.
        Raises ArchiveUnavailableError, ArchiveRefusedError.
        """

    def close(self) -> None:
        """Release connections."""
