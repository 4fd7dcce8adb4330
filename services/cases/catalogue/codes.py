"""Derives the code of a new case type from its title."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection
from itertools import count, product
from string import ascii_uppercase

STEM_LENGTH = 16
"""Leaves room for a suffix within the 20 characters of a code."""
GENERIC_WORDS = frozenset({"MELDING", "SOKNAD", "OM", "AV", "FOR", "TIL", "PA", "OG", "I"})
NORWEGIAN_LETTERS = str.maketrans({"Æ": "AE", "Ø": "O"})


def code_for(title: str, used: Collection[str]) -> str:
    """Return an unused code, such as `REGNBED` for «Melding om regnbed», or else `REGNBED-A`."""
    decomposed = unicodedata.normalize("NFKD", title.upper().translate(NORWEGIAN_LETTERS))
    words = re.findall("[A-Z]+", decomposed.encode("ascii", "ignore").decode())
    stem = "-".join(word for word in words if word not in GENERIC_WORDS)
    stem = stem[:STEM_LENGTH].rstrip("-") or "SAK"
    if stem not in used:
        return stem
    suffixes = (
        "".join(each) for size in count(1) for each in product(ascii_uppercase, repeat=size)
    )
    return next(code for suffix in suffixes if (code := f"{stem}-{suffix}") not in used)
