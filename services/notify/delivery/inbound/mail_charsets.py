"""Decode mail text and headers whose charset label may be wrong, unknown or missing."""

from __future__ import annotations

import binascii
import codecs
import re
from contextlib import suppress

_ALIASES = {"windows-874": "cp874", "iso-8859-8-i": "iso-8859-8", "macintosh": "mac-roman"}
_SUPERSETS = {
    "ascii": "cp1252",
    "iso8859-1": "cp1252",
    "iso8859-9": "cp1254",
    "iso8859-11": "cp874",
    "tis-620": "cp874",
    "gb2312": "gb18030",
    "gbk": "gb18030",
    "euc_kr": "cp949",
    "shift_jis": "cp932",
}
"""The charset that mail clients actually use for each label, as in the WHATWG Encoding Standard."""
_NOT_CHARSETS = frozenset({"idna", "punycode", "unicode-escape", "raw-unicode-escape"})
_ESCAPED_AS_CP1252 = {
    0xDC00 + byte: bytes([byte]).decode("cp1252", "replace") for byte in range(0x80, 0x100)
}
_ENCODED_WORD = re.compile(r"=\?([^?\s]{1,60})\?([bq])\?([^?]{0,2000})\?=", re.IGNORECASE)


def decode(content: bytes, label: str = "") -> str:
    """Return the text; never raises.

    Without a usable label the text is read as UTF-8, and its invalid bytes as Windows-1252.
    """
    codec = _codec(label)
    if codec == "cp1252":
        with suppress(UnicodeError):  # Western text is almost never valid UTF-8 by accident
            return content.decode("utf-8")
    if codec != "utf-8":
        with suppress(LookupError, ValueError):  # a codec such as base64 is not for text
            return content.decode(codec, "replace")
    return content.decode("utf-8", "surrogateescape").translate(_ESCAPED_AS_CP1252)


def decode_words(header: str) -> str:
    """Decode the RFC 2047 encoded words of a header; a broken one is left as written.

    Unlike `email.header.decode_header`, this leaves raw non-ASCII text (RFC 6532) intact.
    """
    pieces: list[tuple[bytes, str]] = []
    position = 0
    for word in _ENCODED_WORD.finditer(header):
        try:
            content = _unwrap(word[2], word[3])
        except ValueError:
            continue
        between, label = header[position : word.start()], word[1].partition("*")[0].lower()
        if between.strip() or not pieces:
            pieces.append((between.encode(), "utf-8"))
        if pieces[-1][1] == label:  # some clients split a character across two words
            content = pieces.pop()[0] + content
        pieces.append((content, label))
        position = word.end()
    return "".join(decode(*piece) for piece in pieces) + header[position:]


def _unwrap(encoding: str, text: str) -> bytes:
    if encoding in "qQ":
        return binascii.a2b_qp(text.encode(), header=True)
    return binascii.a2b_base64(f"{text}==".encode())


def _codec(label: str) -> str:
    label = label.strip().lower().removeprefix("x-")
    try:
        name = codecs.lookup(_ALIASES.get(label, label)).name
    except LookupError, ValueError:
        return "utf-8"
    return "utf-8" if name in _NOT_CHARSETS else _SUPERSETS.get(name, name)
