"""Spellings of Norwegian street names."""

from __future__ import annotations

_ENDINGS = {
    "ve": ("veien", "vegen", "vei", "veg", "vn", "v"),
    "gat": ("gaten", "gata", "gate", "gt"),
    "pl": ("plassen", "plass"),
}
"""The spellings of common street name endings, by the prefix that the full spellings share."""


def street_stem(word: str) -> str:
    """Reduce `eksempelveien`, `eksempelvegen` and `eksempelvn` to `eksempelve`."""
    for prefix, endings in _ENDINGS.items():
        for ending in endings:
            if word.endswith(ending):
                return word.removesuffix(ending) + prefix
    return word
