"""Text whose encoding is unknown or may be misstated: names in a ZIP file and in a `.dbf`."""

from __future__ import annotations

import codecs
import re
from typing import Any

_DECLARED = {"885910": "iso8859-10", "885915": "iso8859-15", "88594": "iso8859-4"}
"""The code pages with other letters than Windows-1252 that a `.cpg` can name, by their digits."""
_DOS, _WINDOWS = "cp850", "cp1252"
_LETTERS = "æøåÆØÅéáäö"


def load_codecs() -> None:
    """Import the codecs, which Python otherwise reads from disk at first use."""
    for name in ("cp437", "latin-1", _DOS, _WINDOWS, *_DECLARED.values()):
        codecs.lookup(name)


def decode_all(values: list[Any], declared: str = "") -> list[Any]:
    """Decode strings that were read as Latin-1, all in one encoding. Other values are unchanged."""
    stored = {x: x.encode("latin-1") for x in values if isinstance(x, str) and not x.isascii()}
    decoded = dict(zip(stored, decode(list(stored.values()), declared), strict=True))
    return [decoded.get(each, each) for each in values] if decoded else values


def decode(stored: list[bytes], declared: str = "") -> list[str]:
    """Decode as UTF-8 if that fits, or else as declared, or by which gives Norwegian letters."""
    try:  # not final: a column's width may cut the last letter
        texts = [codecs.utf_8_decode(each, "strict", False)[0] for each in stored]
        if not all(map(str.isascii, texts)) or all(each.endswith(b"\xc3") for each in stored):
            return texts
    except UnicodeDecodeError:
        pass
    joined = b"".join(stored)
    guess = max(_WINDOWS, _DOS, key=lambda x: sum(map(joined.count, _LETTERS.encode(x))))
    codec = _DECLARED.get(re.sub(r"\D", "", declared), guess)
    return [each.decode(codec, "replace") for each in stored]
