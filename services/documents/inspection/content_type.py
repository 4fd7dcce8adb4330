"""Check that a file's content matches its extension and its declared document kind.

A file must start with its format's signature, so a PDF preceded by other data is rejected. Where
libmagic labels a format consistently, it must agree too. A survey is recognised by its parser.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

import magic

from services.documents.inspection.subject import Rejected, Subject
from services.documents.surveys import survey

_ISO_MEDIA = slice(4, 8)
_BRAND = slice(8, 12)
_HEIC_BRANDS = {b"heic", b"heix", b"heim", b"heis", b"hevc", b"hevx", b"mif1", b"msf1"}
_PICTURE_BRANDS = {*_HEIC_BRANDS, b"avif", b"avis"}
_DXF = re.compile(rb"(?:\xef\xbb\xbf)?(?:\s*999\r?\n[^\n]*\n)*\s*0\r?\nSECTION\r?\n")
_MAIL = re.compile(rb"(?:\xef\xbb\xbf)?(?:From |[A-Za-z][!-9;-~]{0,200}[ \t]?:)")
"""Matches the start of an email file: a header field (RFC 5322) or an mbox separator line."""
_TEXT_BEFORE_PDF = re.compile(rb"(?:\xef\xbb\xbf|[^\0<]{0,4096}\s)%PDF-")
"""Some generators print log lines first. Viewers open such a PDF, and saving it repairs it."""
_UNSURE = "application/octet-stream"
_OPENXML = "application/vnd.openxmlformats-officedocument"
_OFFICE = frozenset(
    {
        f"{_OPENXML}.wordprocessingml.document",
        f"{_OPENXML}.spreadsheetml.sheet",
        "application/vnd.oasis.opendocument.text",
        "application/vnd.oasis.opendocument.spreadsheet",
        "application/zip",
        "application/encrypted",
        "application/CDFV2",
        "application/x-ole-storage",
        _UNSURE,
    }
)
"""The libmagic types accepted for Office files.

`office.py` checks the exact format and encryption.
"""


def _starts(*signatures: bytes) -> Callable[[bytes], bool]:
    return lambda head: head.startswith(signatures)


def _is_heic(head: bytes) -> bool:
    return head[_ISO_MEDIA] == b"ftyp" and head[_BRAND] in _HEIC_BRANDS


def _is_office(head: bytes) -> bool:
    return head.startswith((b"PK\x03\x04", b"\xd0\xcf\x11\xe0"))


def _is_video(head: bytes) -> bool:
    return head[_ISO_MEDIA] == b"ftyp" and head[_BRAND] not in _PICTURE_BRANDS


def _is_quicktime(head: bytes) -> bool:
    """Return whether the bytes start a QuickTime video. Older ones have no `ftyp` box."""
    return _is_video(head) or head[_ISO_MEDIA] in (b"moov", b"mdat", b"wide")


def _is_dxf(head: bytes) -> bool:
    return head.startswith(b"AutoCAD Binary DXF\r\n\x1a\x00") or bool(_DXF.match(head))


def _root_tag(head: bytes) -> bytes:
    """Return the start tag of an XML file's root element, without parsing the untrusted XML."""
    rest = head.replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xff\xfe").lstrip()  # strip UTF-16 NULs
    while rest.startswith((b"<?xml ", b"<!--")):
        rest = rest.partition(b"?>" if rest.startswith(b"<?") else b"-->")[2].lstrip()
    return rest.partition(b">")[0] if rest.startswith(b"<") else b""


def _is_gml(head: bytes) -> bool:
    root = _root_tag(head).lower()
    return b"www.opengis.net/" in root and not root.startswith((b"<html", b"<svg", b"<!", b"<?"))


def _is_landxml(head: bytes) -> bool:
    return _root_tag(head).startswith(b"<LandXML")


@dataclass(frozen=True)
class FormatCheck:
    """A format's checks: `matches` must accept the first bytes and libmagic must report a `media`
    type.
    """

    matches: Callable[[bytes], bool]
    media: frozenset[str] | None
    """None where libmagic's label varies with the content, the brand or libmagic's version."""


FORMAT_CHECKS: dict[str, FormatCheck] = {
    "pdf": FormatCheck(_starts(b"%PDF-"), frozenset({"application/pdf"})),
    "jpeg": FormatCheck(_starts(b"\xff\xd8\xff"), frozenset({"image/jpeg"})),
    "png": FormatCheck(_starts(b"\x89PNG\r\n\x1a\n"), frozenset({"image/png"})),
    "tiff": FormatCheck(
        _starts(b"II*\x00", b"MM\x00*", b"II+\x00", b"MM\x00+"), frozenset({"image/tiff"})
    ),
    "heic": FormatCheck(_is_heic, None),
    "eml": FormatCheck(lambda head: bool(_MAIL.match(head)), None),
    "dwg": FormatCheck(
        lambda head: bool(re.match(rb"AC10[0-9]{2}", head)),
        frozenset({"image/vnd.dwg", "application/x-dwg", _UNSURE}),
    ),
    "dxf": FormatCheck(_is_dxf, frozenset({"image/vnd.dxf", "text/plain", _UNSURE})),
    **{name: FormatCheck(partial(survey.recognises, format=name), None) for name in survey.READERS},
    "gml": FormatCheck(_is_gml, None),
    "landxml": FormatCheck(_is_landxml, None),
    **dict.fromkeys(("docx", "xlsx", "odt", "ods"), FormatCheck(_is_office, _OFFICE)),
    "mp4": FormatCheck(_is_video, None),
    "mov": FormatCheck(_is_quicktime, None),
}
"""The content check for each format in `kinds.yaml`."""


def content_type(subject: Subject) -> None:
    """Reject a disallowed format as `type_not_allowed`, and mismatched content as
    `type_mismatch`.
    """
    if subject.format is None:
        raise Rejected("type_not_allowed")
    check = FORMAT_CHECKS[subject.format]
    if not check.matches(subject.head):
        is_damaged = subject.format == "pdf" and _TEXT_BEFORE_PDF.match(subject.head)
        raise Rejected("unreadable" if is_damaged else "type_mismatch")
    if check.media and magic.from_buffer(subject.head, mime=True) not in check.media:
        raise Rejected("type_mismatch")
