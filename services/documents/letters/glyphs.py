"""Characters that cannot be printed: invisible ones, and those that no font has."""

from __future__ import annotations

import re

import typst

from services.chassis.text import without_invisible

REPLACEMENT = "□"
_MISSING = re.compile(r'the text `"([^`]+)"` could not be displayed')
_ESCAPE = re.compile(r"\\u\{([0-9a-f]{1,6})\}")
_VARIANT = re.compile(r"[\ufe00-\ufe0f\U0001f3fb-\U0001f3ff\U000e0020-\U000e01ef]")
"""Matches Unicode variation selectors, skin tones and tags, for which the fonts have no glyphs."""


def printable(text: str) -> str:
    """Normalise line breaks and remove invisible characters, which older stored text can have."""
    return _VARIANT.sub("", without_invisible(text))


def missing_glyphs(error: typst.TypstError) -> frozenset[str]:
    """Return the characters that Typst found in no font; empty for any other error.

    Typst reports a whole cluster, such as a letter with its accent. Every font has the ASCII part.
    """
    clusters = "".join(_MISSING.findall(error.diagnostic))
    characters = _ESCAPE.sub(lambda escape: chr(int(escape[1], 16)), clusters)
    return frozenset(character for character in characters if not character.isascii())


def with_squares(text: str, missing: frozenset[str]) -> str:
    """Replace each missing character with a square."""
    return "".join(REPLACEMENT if character in missing else character for character in text)
