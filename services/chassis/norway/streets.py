"""Spellings of Norwegian street names."""

from __future__ import annotations

import re
from collections.abc import Iterable

from services.chassis.norway.words import plain_words

_ENDINGS = {
    "ve": ("veien", "vegen", "vei", "veg", "vn", "v"),
    "gat": ("gaten", "gata", "gate", "gt"),
    "pl": ("plassen", "plass", "pl"),
    "all": ("alléen", "alleen", "allèen", "allé", "allè", "alle"),
    "terr": ("terrassen", "terrasse", "terr"),
    "bakk": ("bakken", "bakke"),
    "sti": ("stien", "sti"),
    "li": ("lien", "lia"),
    "tor": ("torget", "torvet", "torg", "torv"),
}
"""The spellings of common street name endings, by the prefix that the full spellings share."""
_PREFIXES = {ending: prefix for prefix, endings in _ENDINGS.items() for ending in endings}
_ENDING = re.compile(f"(?:{'|'.join(_PREFIXES)})$")
_NAME_ENDINGS = (
    *(ending for ending in _PREFIXES if ending != "v"),
    *("brygge", "geaidnu", "kroken", "ringen", "smauet", "stredet", "svingen", "tunet"),
)
_ABBREVIATIONS = {
    **dict.fromkeys(("st", "skt", "sct", "sanct"), "sankt"),
    "gml": "gamle",
    "sdr": "søndre",
    "dr": "doktor",
    "prof": "professor",
}
_BEFORE_ENDING = re.compile(
    rf"(?<=[^\W\d_]{{2}})[ .-]{{1,2}}(?=(?:{'|'.join(_PREFIXES)})(?![^\W\d_]))", re.IGNORECASE
)
_NAME = re.compile(r"([^\W\d_]{2,}(?:\0[^\W\d_]+)*)\.?")
"""A word, with the endings that a NUL has joined to it."""
_VARIABLE = re.compile(
    rf"{_ENDING.pattern}|^(?:{'|'.join({*_ABBREVIATIONS, *_ABBREVIATIONS.values()})})$|[^a-z]|aa|oe"
)
"""Matches a word that has other spellings."""


def ends_street_name(word: str) -> bool:
    """Return whether a word has an ending that is typical of a street's name. Many have none."""
    return word.endswith(_NAME_ENDINGS)


def is_street_word(word: str) -> bool:
    """Return whether a word is such an ending alone, like `gate`."""
    return word in _NAME_ENDINGS


def street_stem(word: str) -> str:
    """Reduce `eksempelveien`, `eksempelvegen` and `eksempelvn` to `eksempelve`."""
    return _ENDING.sub(lambda found: _PREFIXES[found[0]], word)


def street_key(words: Iterable[str]) -> str:
    """Reduce a street's lower-case words to one spelling, without spaces, accents, `aa` or `oe`."""
    name = street_stem("".join(_ABBREVIATIONS.get(word, word) for word in words))
    return re.sub("a+", "a", "".join(plain_words(name))).replace("oe", "o")


def with_street_keys(text: str) -> str:
    """Replace each word that has other spellings by its key: `Øvre vei 7` becomes `ovreve# 7`.

    An address is indexed with these keys, and a search also looks for its own. The `#` keeps a key
    from matching an ordinary word.
    """

    def key_of(found: re.Match[str]) -> str:
        words = found[1].lower().split("\0")
        return f" {street_key(words)}# " if _VARIABLE.search("".join(words)) else found[0]

    return " ".join(_NAME.sub(key_of, _BEFORE_ENDING.sub("\0", text)).split())


def street_keys_in(text: str) -> list[str]:
    """Return only the keys of `with_street_keys`."""
    return list(dict.fromkeys(x for x in with_street_keys(text).split() if x.endswith("#")))
