"""The code by which forms refer to a layer."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection
from itertools import count

_NORWEGIAN_LETTERS = str.maketrans({"æ": "ae", "ø": "o"})


def code_for(name: str, used: Collection[str]) -> str:
    """Derive an unused code from a layer's name, such as `nedborfelt_for_drikkevann`."""
    decomposed = unicodedata.normalize("NFKD", name.lower().translate(_NORWEGIAN_LETTERS))
    stem = "_".join(re.findall("[a-z0-9]+", decomposed.encode("ascii", "ignore").decode()))
    stem = stem[:60] or "lag"
    codes = (stem if number == 1 else f"{stem}_{number}" for number in count(1))
    return next(code for code in codes if code not in used)
