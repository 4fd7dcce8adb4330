"""The content, the extension and the declared kind must agree on what a file is.

Two checks read the content: our own looks at the first bytes, where a format must start
with its signature (a PDF behind anything else is no PDF), and libmagic.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass

import magic

from services.documents.inspection.subject import Rejected, Subject

_ISO_MEDIA = slice(4, 8)
_BRAND = slice(8, 12)
_HEIC_BRANDS = {b"heic", b"heix", b"heim", b"heis", b"hevc", b"hevx", b"mif1", b"msf1"}
_OTHER_BRANDS = {*_HEIC_BRANDS, b"avif", b"avis", b"qt  "}
_DXF = re.compile(rb"(?:\xef\xbb\xbf)?(?:\s*999\r?\n[^\n]*\n)*\s*0\r?\nSECTION\r?\n")
_SOSI = re.compile(rb"(?:\xef\xbb\xbf)?\s*(?:![^\n]*\n\s*)*\.HODE\b", re.IGNORECASE)
_KOF = re.compile(rb"(?:\xef\xbb\xbf)?(?:[ -]?[!#][^\n]*\n|[^\S\n]*\n)*[ -]?[0-9]{2}[ \r\n]")
_CONTROL = re.compile(rb"[\x00-\x08\x0e-\x19\x1b-\x1f]")
_MAIL = re.compile(rb"(?:\xef\xbb\xbf)?(?:From |[A-Za-z][!-9;-~]{0,200}[ \t]?:)")
"""A header field (RFC 5322), or the separator line of an mbox file."""
_MARKUP = re.compile(rb"(?:\xef\xbb\xbf)?\s*<[!?a-z]", re.IGNORECASE)
_PLAIN = frozenset({"text/plain", "text/csv"})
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
"""Which of them it is, and whether a password is needed, `office.py` finds out."""


def _starts(*signatures: bytes) -> Callable[[bytes], bool]:
    return lambda head: head.startswith(signatures)


def _is_text(head: bytes) -> bool:
    return not _CONTROL.search(head) and not _MARKUP.match(head)


def _is_heic(head: bytes) -> bool:
    return head[_ISO_MEDIA] == b"ftyp" and head[_BRAND] in _HEIC_BRANDS


def _is_office(head: bytes) -> bool:
    return head.startswith((b"PK\x03\x04", b"\xd0\xcf\x11\xe0"))


def _is_mp4(head: bytes) -> bool:
    return head[_ISO_MEDIA] == b"ftyp" and head[_BRAND] not in _OTHER_BRANDS


def _is_dxf(head: bytes) -> bool:
    return head.startswith(b"AutoCAD Binary DXF\r\n\x1a\x00") or bool(_DXF.match(head))


def _is_sosi(head: bytes) -> bool:
    return _is_text(head) and bool(_SOSI.match(head))


def _is_kof(head: bytes) -> bool:
    return _is_text(head) and bool(_KOF.match(head))


def _is_json(head: bytes) -> bool:
    return _is_text(head) and head.removeprefix(b"\xef\xbb\xbf").lstrip().startswith(b"{")


@dataclass(frozen=True)
class FormatCheck:
    """Both must agree: `matches` reads the first bytes, and libmagic names one of `media`."""

    matches: Callable[[bytes], bool]
    media: frozenset[str] | None
    """None where libmagic's label is unreliable: it labels a mail by what the mail contains."""


FORMAT_CHECKS: dict[str, FormatCheck] = {
    "pdf": FormatCheck(_starts(b"%PDF-"), frozenset({"application/pdf"})),
    "jpeg": FormatCheck(_starts(b"\xff\xd8\xff"), frozenset({"image/jpeg"})),
    "png": FormatCheck(_starts(b"\x89PNG\r\n\x1a\n"), frozenset({"image/png"})),
    "tiff": FormatCheck(
        _starts(b"II*\x00", b"MM\x00*", b"II+\x00", b"MM\x00+"), frozenset({"image/tiff"})
    ),
    "heic": FormatCheck(_is_heic, frozenset({"image/heic", "image/heif"})),
    "eml": FormatCheck(lambda head: bool(_MAIL.match(head)), None),
    "dwg": FormatCheck(
        lambda head: bool(re.match(rb"AC10[0-9]{2}", head)),
        frozenset({"image/vnd.dwg", "application/x-dwg", _UNSURE}),
    ),
    "dxf": FormatCheck(_is_dxf, frozenset({"image/vnd.dxf", "text/plain", _UNSURE})),
    "sosi": FormatCheck(_is_sosi, _PLAIN),
    "kof": FormatCheck(_is_kof, _PLAIN),
    "gmi": FormatCheck(_is_text, _PLAIN),
    "geojson": FormatCheck(_is_json, _PLAIN | {"application/json", "application/geo+json"}),
    **dict.fromkeys(("docx", "xlsx", "odt", "ods"), FormatCheck(_is_office, _OFFICE)),
    "mp4": FormatCheck(_is_mp4, frozenset({"video/mp4", "video/x-m4v", "video/3gpp"})),
}
"""One for each format of the catalogue. GMI has no published signature: it must be plain text."""


def content_type(subject: Subject) -> None:
    """Rejects as `type_not_allowed` what its kind does not take, else as `type_mismatch`."""
    if subject.format is None:
        raise Rejected("type_not_allowed")
    check = FORMAT_CHECKS[subject.format]
    if not check.matches(subject.head):
        raise Rejected("type_mismatch")
    if check.media and magic.from_buffer(subject.head, mime=True) not in check.media:
        raise Rejected("type_mismatch")
