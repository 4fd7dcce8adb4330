"""Normalise typed and pasted text. Forms, the API and imports all use this module.

Invisible characters are removed, not refused: the user cannot see them, and they can make one name
look like another or reverse a line. Never apply this to a password or a token.
"""

from __future__ import annotations

import re
import unicodedata

_JOINERS = "\N{ZERO WIDTH NON-JOINER}\N{ZERO WIDTH JOINER}"
_SHAPED = r"\u0620-\u065f\u066e-\u06d3\u06fa-\u0dff\u1000-\u109f\u1780-\u18af"
"""Arabic, Indic and related scripts, where a joiner is part of the spelling."""
_EMOJI = r"\u2190-\u2bff\ufe0f\U0001f000-\U0001faff"
_MEANINGFUL = re.compile(
    rf"((?<=[{_SHAPED}])[{_JOINERS}]"
    rf"|(?<=[{_EMOJI}])\u200d(?=[{_EMOJI}])"
    r"|(?<=\U0001f3f4)[\U000e0061-\U000e007a]{5}\U000e007f)"  # the flags of Scotland and Wales
)
_LINE_BREAK = re.compile(r"\r\n|[\n\v\f\r\x1c-\x1e\x85\u2028\u2029]")
_BLANK = re.compile(r"[\u034f\u115f\u1160\u2065\u3164\uffa0\ufdd0-\ufdef\ufff0-\ufffc]")
"""Invisible characters and noncharacters that are not in one of the `_INVISIBLE` categories."""
_INVISIBLE = frozenset({"Cc", "Cf", "Co", "Cs"})
"""Invisible Unicode categories. `Cn` is excluded: unassigned characters are usually new emoji."""
_REPLACED = str.maketrans({"\t": " ", "\uf0a7": "•", "\uf0b7": "•"})
"""Replacements for tabs, and for the private-use characters that Word pastes as list bullets."""


def clean_line(text: str) -> str:
    """Return one line in NFC, with each run of spaces and line breaks as a single space."""
    return " ".join(clean_text(text).split())


def clean_text(text: str) -> str:
    """Return the text in NFC, with every kind of line break as a line feed and tabs as spaces.

    Whitespace at the end of a line and around the whole text is removed.
    """
    return "\n".join(line.rstrip() for line in without_invisible(text).split("\n")).strip()


def without_invisible(text: str) -> str:
    """Like `clean_text`, but keep all spaces: for fragments of a text, and for Markdown."""
    return "\n".join(map(_visible, _LINE_BREAK.split(text)))


def _visible(line: str) -> str:
    if line.isascii() and line.isprintable():
        return line
    parts = _MEANINGFUL.split(unicodedata.normalize("NFC", line.translate(_REPLACED)))
    parts[::2] = ["".join(filter(_is_visible, _BLANK.sub("", part))) for part in parts[::2]]
    return unicodedata.normalize("NFC", "".join(parts))


def _is_visible(character: str) -> bool:
    ends_a_plane = ord(character) & 0xFFFE == 0xFFFE  # noncharacters, which XML forbids
    return not ends_a_plane and unicodedata.category(character) not in _INVISIBLE
