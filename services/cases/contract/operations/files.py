"""Requests about files that were uploaded but not submitted."""

from __future__ import annotations

from services.chassis.messages import Command, Nothing


class RemoveFile(Command[Nothing]):
    """Erase a file that the caller uploaded for an answer or message and has not submitted.

    Raises NothingToRemove, or DocumentNotReady with `retry_after` if the file's upload event has
    not arrived.
    """

    case_id: str
    document_id: str
