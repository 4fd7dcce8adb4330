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

MOST_UNPACKED = 500 * 1024 * 1024
"""The limit on total uncompressed bytes. A long spreadsheet compresses to a twentieth."""
DEEPEST = 2
"""The maximum nesting of embedded documents, such as a sheet in a letter in a letter."""
_OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
"""The OLE signature, used by legacy Office files, password-protected files and embedded objects."""
_LOCKED = "EncryptedPackage".encode("utf-16-le")
_SAYS_WHAT_IT_IS = {
    "docx": ("[Content_Types].xml", b"wordprocessingml.document.main+xml"),
    "xlsx": ("[Content_Types].xml", b"spreadsheetml.sheet.main+xml"),
    "odt": ("mimetype", b"application/vnd.oasis.opendocument.text"),
    "ods": ("mimetype", b"application/vnd.oasis.opendocument.spreadsheet"),
}
_LONGEST_LIST = 4 * 1024 * 1024
_RUNS = re.compile(r"(^|/)(vbaproject\.bin$|(activex|macrosheets|basic|scripts)/)", re.IGNORECASE)
"""The archive paths of macros and ActiveX controls."""
_PUT_IN = re.compile(r"(^|/)(embeddings/[^/]+|Object [0-9]+)$")
_RUNS_IN_OBJECT = ["_VBA_PROJECT".encode("utf-16-le"), "Ole10Native".encode("utf-16-le")]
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
    if subject.format not in _SAYS_WHAT_IT_IS:
        return
    if subject.head.startswith(_OLE):
        subject.file.seek(0)
        raise Rejected("encrypted" if _LOCKED in subject.file.read() else "type_mismatch")
    try:
        with zipfile.ZipFile(subject.file) as archive:
            _ensure_nothing_runs(archive)
            _ensure_named_right(archive, *_SAYS_WHAT_IT_IS[subject.format])
    except _BROKEN:
        raise Rejected("unreadable") from None


def _ensure_named_right(archive: zipfile.ZipFile, list_name: str, expected: bytes) -> None:
    if list_name not in archive.namelist() or expected not in _beginning(archive, list_name):
        raise Rejected("type_mismatch")
    if list_name == "mimetype" and b"encryption-data" in _beginning(
        archive, "META-INF/manifest.xml"
    ):
        raise Rejected("encrypted")


def _beginning(archive: zipfile.ZipFile, name: str) -> bytes:
    with archive.open(name) as part:
        return part.read(_LONGEST_LIST)


def _ensure_nothing_runs(archive: zipfile.ZipFile, depth: int = 0) -> None:
    parts = archive.infolist()
    if depth > DEEPEST or sum(part.file_size for part in parts) > MOST_UNPACKED:
        raise Rejected("too_complex")
    if any(part.flag_bits & 1 for part in parts):
        raise Rejected("encrypted")
    for part in parts:
        if _RUNS.search(part.filename):
            raise Rejected("has_programs")
        if _PUT_IN.search(part.filename):
            _ensure_object_is_still(archive.read(part), depth)


def _ensure_object_is_still(content: bytes, depth: int) -> None:
    """Reject an embedded object unless it is a document without active content."""
    if content.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            _ensure_nothing_runs(archive, depth + 1)
    elif not content.startswith(_OLE) or any(name in content for name in _RUNS_IN_OBJECT):
        raise Rejected("has_programs")
