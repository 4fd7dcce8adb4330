"""Events for e-mail replies to case notifications."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event


class FileMailed(Event):
    """One chunk of an attachment to an e-mail reply, or of the raw e-mail itself.

    Only the sender can see the file until the cases service has accepted the reply.
    """

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"filename", "content", "sender_name"})

    case_id: str
    document_id: str
    """The id under which the file is stored as a document."""
    sender_id: str
    sender_name: str
    filename: str
    content: str
    """The part's content in base64; at most `PART_SIZE` bytes."""
    part: int = 1
    """The part number, starting at 1 as in an upload."""
    size: int | None = None
    """The size of the whole file in bytes; None when `content` is the whole file."""


class MailAnswered(Event):
    """A reply to a case notification arrived by e-mail.

    The cases service checks the sender's permission.
    """

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"text", "files_left_out"})

    case_id: str
    answer_id: str
    """The reply's id, which is stable if the same mail is processed twice."""
    delivery_id: str
    """The delivery that was replied to."""
    person_id: str
    text: str
    document_ids: list[str]
    """The attached documents, each already published as `FileMailed`.

    The last is the original mail.
    """
    files_left_out: list[str] = []
    """Names of the files that are only in the original mail."""
    text_shortened: bool = False
