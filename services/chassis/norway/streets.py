"""Spellings of Norwegian street names."""

from __future__ import annotations

_ENDINGS = {
    "ve": ("veien", "vegen", "vei", "veg", "vn", "v"),
    "gat": ("gaten", "gata", "gate", "gt"),
    "pl": ("plassen", "plass"),
}
"""The spellings of common street name endings, by the prefix that the full spellings share."""
_NAME_ENDINGS = (
    *(ending for endings in _ENDINGS.values() for ending in endings if ending != "v"),
    *("alle", "allé", "alleen", "alléen", "bakke", "bakken", "brygge", "geaidnu", "kroken"),
    *("lia", "lien", "ringen", "smauet", "sti", "stien", "stredet", "svingen", "terrasse"),
    *("torg", "torget", "torv", "tunet"),
)


def ends_street_name(word: str) -> bool:
    """Return whether a word has an ending that is typical of a street's name. Many have none."""
    return word.endswith(_NAME_ENDINGS)


def is_street_word(word: str) -> bool:
    """Return whether a word is such an ending alone, like `gate`."""
    return word in _NAME_ENDINGS


def street_stem(word: str) -> str:
    """Reduce `eksempelveien`, `eksempelvegen` and `eksempelvn` to `eksempelve`."""
    for prefix, endings in _ENDINGS.items():
        for ending in endings:
            if word.endswith(ending):
                return word.removesuffix(ending) + prefix
    return word
