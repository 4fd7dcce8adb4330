"""Inspection steps that verify an upload's checksum and size."""

from __future__ import annotations

from services.documents.inspection.subject import Rejected, Subject


def checksum(subject: Subject) -> None:
    """Reject the file as `checksum` if the uploader declared a different SHA-256."""
    if subject.promised_sha256 and subject.promised_sha256 != subject.sha256:
        raise Rejected("checksum")


def size(subject: Subject) -> None:
    """Reject the file as `size` if the uploader declared a different size."""
    if subject.size != subject.announced_size:
        raise Rejected("size")
