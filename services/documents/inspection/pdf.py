"""Inspection step: a PDF must be complete and open without a password."""

from __future__ import annotations

import re

import pypdfium2

from services.documents.inspection.subject import Rejected, Subject

CHUNK = 1024 * 1024
OVERLAP = 64


def _name_pattern(name: str) -> bytes:
    """Return a regex for a PDF name in which any letter may be hex-escaped, such as `#45`."""
    return "".join(f"(?:{letter}|#(?i:{ord(letter):02x}))" for letter in name).encode()


_LOCKED = re.compile(
    rb"/" + _name_pattern("Encrypt") + rb"\s*(?:[0-9]{1,10}\s+[0-9]{1,5}\s+R\b|<<)"
)


def pdf(subject: Subject) -> None:
    """Reject a truncated PDF as `unreadable`, and one that needs a password as `encrypted`.

    A PDF that only restricts editing or printing is encrypted with an empty password, and passes.
    `startxref` and `%%EOF` are in the last bytes (ISO 32000-1, 7.5.5); `/Encrypt` is in the
    trailer, which is never compressed.
    """
    if subject.format != "pdf":
        return
    if b"startxref" not in subject.tail or b"%%EOF" not in subject.tail:
        raise Rejected("unreadable")
    if _is_encrypted(subject) and not _opens(subject):
        raise Rejected("encrypted")


def _opens(subject: Subject) -> bool:
    subject.file.seek(0)
    try:
        pypdfium2.PdfDocument(subject.file).close()
    except pypdfium2.PdfiumError:
        return False
    return True


def _is_encrypted(subject: Subject) -> bool:
    subject.file.seek(0)
    previous = b""
    while chunk := subject.file.read(CHUNK):
        if _LOCKED.search(previous + chunk):
            return True
        previous = chunk[-OVERLAP:]
    return False
