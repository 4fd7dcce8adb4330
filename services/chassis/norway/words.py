"""Normalisation of words for searching."""

from __future__ import annotations

import re
import unicodedata

_LETTERS = str.maketrans({"æ": "ae", "ø": "o", "å": "a"})


def plain_words(text: str) -> list[str]:
    """Split text into lower-case ASCII words, so that `palegg` matches `pålegg`."""
    plain = text.casefold().translate(_LETTERS)
    bare = "".join(c for c in unicodedata.normalize("NFKD", plain) if not unicodedata.combining(c))
    return re.findall(r"[a-z0-9]+", bare)
