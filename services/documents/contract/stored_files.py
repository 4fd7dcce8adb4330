"""Types for the object store's integrity report."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages import Message
from services.documents.contract.types import DocumentView

FileFault = Literal["missing", "damaged"]
StoreFaultKind = Literal["missing", "damaged", "unclaimed"]
"""The kind of integrity fault. `unclaimed` is a stored object that no document refers to."""


class FaultyFile(Message):
    """A document whose file is missing or damaged and must be restored from a backup."""

    document: DocumentView
    fault: FileFault
    found_at: datetime


class StoredFiles(Message):
    """The result of the latest integrity check of the object store against the journal."""

    compared_at: datetime | None
    """When the latest check finished, or None if none has."""
    nights: int
    """The length in nights of one verification cycle, in which every stored file is read in
    full.
    """
    faulty: list[FaultyFile]
    """The utility's missing or damaged files, newest first, at most 100."""
    unsent: int
    """The number of additional faulty files that firms have not submitted yet."""
    unclaimed: int
    """The number of orphaned files across all utilities.

    Each is deleted a month after discovery.
    """
    to_move: int | None
    """The number of files left to migrate from the old store, or None if no migration is
    configured.
    """
    to_move_bytes: int
    shows_office: bool = True
    """Whether Office files can be previewed.

    False if LibreOffice is not installed or the kernel cannot sandbox it, in which case they can
    only be downloaded.
    """
