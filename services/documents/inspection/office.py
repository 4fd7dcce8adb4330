"""Inspection step: an Office file must match its extension and have no password or active
content.
"""

from __future__ import annotations

import codecs
import io
import lzma
import re
import zipfile
import zlib

from services.documents.inspection.subject import Rejected, Subject

MAX_UNPACKED_BYTES = 500 * 1024 * 1024
"""The limit on total uncompressed bytes. A long spreadsheet compresses to a twentieth."""
MAX_DEPTH = 2
"""The maximum nesting of embedded documents, such as a sheet in a letter in a letter."""
_OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
"""The OLE signature, used by legacy Office files, password-protected files and embedded objects."""
_LOCKED = "EncryptedPackage".encode("utf-16-le")
_FORMAT_MARKERS = {
    "docx": ("[Content_Types].xml", b"wordprocessingml.document.main+xml"),
    "xlsx": ("[Content_Types].xml", b"spreadsheetml.sheet.main+xml"),
    "odt": ("mimetype", b"application/vnd.oasis.opendocument.text"),
    "ods": ("mimetype", b"application/vnd.oasis.opendocument.spreadsheet"),
}
_MAX_MANIFEST_BYTES = 4 * 1024 * 1024
_ACTIVE_CONTENT = re.compile(
    r"(^|/)(vbaproject\.bin$|(activex|macrosheets|basic|scripts)/)", re.IGNORECASE
)
"""The archive paths of macros and ActiveX controls."""
_EMBEDDED_OBJECT = re.compile(r"(^|/)(embeddings/[^/]+|Object [0-9]+)$")
_ACTIVE_OLE_STREAMS = ["_VBA_PROJECT".encode("utf-16-le"), "Ole10Native".encode("utf-16-le")]
"""OLE stream names that indicate macros or an arbitrary embedded file."""
_BROKEN = (
    zipfile.BadZipFile,
    zlib.error,
    lzma.LZMAError,
    EOFError,
    KeyError,
    NotImplementedError,
    OSError,
    ValueError,
)


def load() -> None:
    """Preload the codec for old ZIP file names, which the sandboxed process could not load."""
    codecs.lookup("cp437")


def office(subject: Subject) -> None:
    """Reject an unsafe or broken Office file.

    The reason is `encrypted` for a password, `has_programs` for macros, controls or possibly
    executable files, `too_complex` if it unpacks too large, and `unreadable` if it is corrupt.
    """
    if subject.format not in _FORMAT_MARKERS:
        return
    if subject.head.startswith(_OLE):
        subject.file.seek(0)
        raise Rejected("encrypted" if _LOCKED in subject.file.read() else "type_mismatch")
    try:
        with zipfile.ZipFile(subject.file) as archive:
            _ensure_no_active_content(archive)
            _ensure_format_matches(archive, *_FORMAT_MARKERS[subject.format])
    except _BROKEN:
        raise Rejected("unreadable") from None


def _ensure_format_matches(archive: zipfile.ZipFile, list_name: str, expected: bytes) -> None:
    if list_name not in archive.namelist() or expected not in _beginning(archive, list_name):
        raise Rejected("type_mismatch")
    if list_name == "mimetype" and b"encryption-data" in _beginning(
        archive, "META-INF/manifest.xml"
    ):
        raise Rejected("encrypted")


def _beginning(archive: zipfile.ZipFile, name: str) -> bytes:
    with archive.open(name) as part:
        return part.read(_MAX_MANIFEST_BYTES)


def _ensure_no_active_content(archive: zipfile.ZipFile, depth: int = 0) -> None:
    parts = archive.infolist()
    if depth > MAX_DEPTH or sum(part.file_size for part in parts) > MAX_UNPACKED_BYTES:
        raise Rejected("too_complex")
    if any(part.flag_bits & 1 for part in parts):
        raise Rejected("encrypted")
    for part in parts:
        if _ACTIVE_CONTENT.search(part.filename):
            raise Rejected("has_programs")
        if _EMBEDDED_OBJECT.search(part.filename):
            _ensure_object_is_safe(archive.read(part), depth)


def _ensure_object_is_safe(content: bytes, depth: int) -> None:
    """Reject an embedded object unless it is a document without active content."""
    if content.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            _ensure_no_active_content(archive, depth + 1)
    elif not content.startswith(_OLE) or any(name in content for name in _ACTIVE_OLE_STREAMS):
        raise Rejected("has_programs")
