"""Decode a survey file, in the character sets that survey programs write, and split its lines."""

from __future__ import annotations

import codecs
import re
from typing import Literal

from services.documents.surveys.reading import Reading

Family = Literal["ascii", "utf-8", "utf-16", "latin", "dos"]
LONGEST_LINE = 10_000
"""The line length limit in characters. SOSI, KOF and GMI lines have a few hundred at most."""
DEFAULT_CODECS: dict[Family, str] = {
    "ascii": "ascii",
    "utf-8": "utf-8-sig",
    "utf-16": "utf-16",
    "latin": "cp1252",
    "dos": "cp865",
}
DECLARED: dict[str, tuple[Family, str]] = {
    "UTF-8": ("utf-8", "utf-8-sig"),
    "ISO8859-1": ("latin", "cp1252"),
    "ISO8859-10": ("latin", "iso8859-10"),
    "ANSI": ("latin", "cp1252"),
    "DOSN8": ("dos", "cp865"),
}
"""SOSI's 8-bit character sets (`..TEGNSETT`), with the codec for each."""
_SEVEN_BIT = str.maketrans("[\\]{|}", "ÆØÅæøå")
"""Translation of SOSI's ND7 and DECN7 character sets, which put Norwegian letters in ASCII
positions.
"""
_SEVEN_BIT_ORIGIN = b"...ORIGO-N\\"
_HEAD = 16 * 1024
_DECLARATION = re.compile(rb"\.\.TEGNSETT[ \t]{1,80}[\"']?([A-Za-z0-9-]{1,20})")
_ASCII = bytes(range(128))
_DOS_LETTERS, _LATIN_LETTERS = "æøåÆØÅ".encode("cp865"), "æøåÆØÅ".encode("cp1252")
_PADDING = "\x1a\x00"
"""Instruments and DOS programs end a file with Ctrl-Z or pad it with NUL."""


def load_character_sets() -> None:
    """Import the codecs, which Python otherwise reads from disk at first use."""
    for name in (*DEFAULT_CODECS.values(), *(codec for _, codec in DECLARED.values())):
        codecs.lookup(name)


def decode(content: bytes, reading: Reading) -> str:
    """Return the text with LF line ends; undecodable bytes become U+FFFD.

    The character set is detected from the bytes. A SOSI file that declares another one gets the
    fault `wrong_charset`, because the utility's pipe register will trust the declaration.
    """
    family = _family(content)
    codec = DEFAULT_CODECS[family]
    if family != "ascii" and (found := _DECLARATION.search(content, 0, _HEAD)):
        name = found[1].decode().upper()
        declared_family, declared_codec = DECLARED.get(name, (family, codec))
        if declared_family == family:
            codec = declared_codec
        else:
            line = len(content[: found.end()].splitlines())
            reading.add_fault("wrong_charset", line, declared=name)
    text = content.decode(codec, "replace").rstrip(_PADDING)
    if _SEVEN_BIT_ORIGIN in content[:_HEAD]:
        text = text.translate(_SEVEN_BIT)
    return text.replace("\r\n", "\n").replace("\r", "\n")


def lines_of(text: str, reading: Reading) -> list[str]:
    """Split into lines; an overlong line is reported as `long_line` and returned empty."""
    lines = text.split("\n")
    for at, line in enumerate(lines):
        if len(line) > LONGEST_LINE:
            reading.add_fault("long_line", at + 1)
            lines[at] = ""
    return lines


def _family(content: bytes) -> Family:
    if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return "utf-16"
    if content.isascii():
        return "ascii"
    try:
        codecs.utf_8_decode(content, "strict", False)  # not final: the file may be truncated
    except UnicodeDecodeError:
        foreign = content.translate(None, _ASCII)
        dos = sum(foreign.count(letter) for letter in _DOS_LETTERS)
        latin = sum(foreign.count(letter) for letter in _LATIN_LETTERS)
        return "dos" if dos > latin else "latin"
    return "utf-8"
