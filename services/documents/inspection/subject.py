"""The file under inspection, and the exception that rejects it."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any, BinaryIO

if TYPE_CHECKING:  # keep the sandboxed process's imports minimal
    from services.documents.contract.types import RejectionReason

HEAD = 64 * 1024
TAIL = 2 * 1024


class Rejected(Exception):
    """An inspection step rejected the file. The reason is shown to the uploader."""

    def __init__(self, reason: RejectionReason) -> None:
        super().__init__(reason)
        self.reason = reason


@dataclass
class Subject:
    """A local file to inspect, with its declared and its measured size and checksum."""

    file: BinaryIO
    format: str | None
    """The format implied by the extension, or None if the document kind does not allow it."""
    announced_size: int
    promised_sha256: str | None
    size: int
    sha256: str
    expected: dict[str, Any] | None = None
    """A survey's requirements (`surveys.checks.Expected`). None for other files."""

    @cached_property
    def head(self) -> bytes:
        """The file's first 64 KiB."""
        self.file.seek(0)
        return self.file.read(HEAD)

    @cached_property
    def tail(self) -> bytes:
        """The file's last 2 KiB."""
        self.file.seek(max(0, self.size - TAIL))
        return self.file.read(TAIL)
