"""Detect the encoding of a CSV file.

General detectors need more text than a short list has, so the single-byte encodings that Excel
writes are told apart by the letters that Norwegian names contain.
"""

from __future__ import annotations

import codecs
import re
from contextlib import suppress

from services.chassis.messages.tables import TableEncoding
from services.chassis.tables.errors import NoTable

SAMPLE_BYTES = 1024 * 1024
SINGLE_BYTE: tuple[TableEncoding, ...] = ("cp1252", "cp850", "mac_roman")
"""Excel's "CSV", "CSV (MS-DOS)" and "CSV (Macintosh)"; the first wins a tie."""
_EVIDENCE = (
    (re.compile("[æøå]|(?<![a-zæøå])[ÆØÅ]"), 3),
    (re.compile("[áäéèöóü]|(?<![a-zæøå])[ÄÉÖÜ]"), 2),
    (re.compile("(?<=[A-Za-z])\u2019(?=[a-z]|[A-Z][a-z])|(?<=[A-Za-z])®(?![A-Za-z])"), 3),
    (re.compile("(?<![A-Za-z])[\u2018\u2013“«§]|[\u2013”»…²³°](?![A-Za-z])|\xa0"), 2),
)
_UTF8_LETTER = re.compile(b"\xc3[\xa6\xb8\xa5\x86\x98\x85]")
"""Matches the UTF-8 encoding of any of æøåÆØÅ."""
_ESCAPED = re.compile("[\udc80-\udcff]+")


def decode(content: bytes, chosen: TableEncoding | None = None) -> tuple[str, TableEncoding]:
    """Return the text and its encoding. Raises NoTable for an empty or binary file."""
    encoding = chosen or _detect(content)
    if encoding == "utf-8":
        text = _utf8(content)
    else:
        text = content.decode(_wide(content) if encoding == "utf-16" else encoding, "replace")
    text = text.lstrip("\ufeff").rstrip("\x1a")  # DOS programs end a file with Ctrl-Z
    if "\0" in text or not text.strip():
        raise NoTable("encoding")
    return text, encoding


def _detect(content: bytes) -> TableEncoding:
    if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) or _is_wide(content[:200]):
        return "utf-16"
    with suppress(UnicodeDecodeError):
        content.decode("utf-8")
        return "utf-8"
    return "utf-8" if _UTF8_LETTER.search(content) else _single_byte(content)


def _is_wide(start: bytes) -> bool:
    return start.count(0) > max(2, len(start) // 3)


def _wide(content: bytes) -> str:
    if content.startswith((codecs.BOM_UTF32_LE, codecs.BOM_UTF32_BE)):
        return "utf-32"
    return "utf-16-be" if content.startswith((codecs.BOM_UTF16_BE, b"\0")) else "utf-16-le"


def _single_byte(content: bytes) -> TableEncoding:
    def evidence(encoding: TableEncoding) -> int:
        text = content[:SAMPLE_BYTES].decode(encoding, "replace")
        return sum(weight * len(pattern.findall(text)) for pattern, weight in _EVIDENCE)

    return max(SINGLE_BYTE, key=evidence)


def _utf8(content: bytes) -> str:
    """Decode UTF-8, repairing double encoding and appended Windows-1252 rows."""
    text = content.decode("utf-8-sig", "surrogateescape")
    if "Ã" in text:
        with suppress(UnicodeError):
            return text.encode("cp1252").decode("utf-8")
    return _ESCAPED.sub(
        lambda found: found[0].encode("utf-8", "surrogateescape").decode("cp1252", "replace"), text
    )
