"""Answers to mails about a case."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event


class FileMailed(Event):
    """One part of a file from a mailed reply, or of the original mail.

    Only the sender can see the file until cases has accepted the reply.
    """

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"filename", "content", "sender_name"})

    case_id: str
    document_id: str
    """What it is called from now on."""
    sender_id: str
    sender_name: str
    filename: str
    content: str
    """In base64; at most `PART_SIZE` bytes."""
    part: int = 1
    """Counted from 1, as in an upload."""
    size: int | None = None
    """Of the whole file, in bytes; None when `content` is all of it."""


class MailAnswered(Event):
    """Somebody answered a mail about a case at the address it gave; cases says whether they may."""

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"text", "files_left_out"})

    case_id: str
    answer_id: str
    """The same when the mail is read twice."""
    delivery_id: str
    """The mail that was answered."""
    person_id: str
    text: str
    document_ids: list[str]
    """Each was published as `FileMailed` before. The last is the original mail."""
    files_left_out: list[str] = []
    """Names of the files that are only in the original mail."""
    text_shortened: bool = False
