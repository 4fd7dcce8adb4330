"""Firm names in ordinary capitalisation. Enhetsregisteret stores most names in capitals."""

from __future__ import annotations

import re

ABBREVIATIONS = frozenset(
    {"AS", "ASA", "ANS", "DA", "ENK", "NUF", "SA", "BA", "KS", "KF", "IKS", "VA", "VVS", "VAV"}
)
SMALL_WORDS = frozenset({"OG", "I", "FOR", "AV", "PÅ"})
_WORD = re.compile(r"[^\W\d_]+")
_VOWEL = re.compile("[AEIOUYÆØÅÁÄÉÖ]")


def in_ordinary_case(name: str) -> str:
    """Turn `FALL OG FLOM VA-RÅDGIVING AS` into `Fall og Flom VA-Rådgiving AS`.

    A name with any lower-case letter is returned unchanged. The result is a guess: offer it in a
    field that the user can correct.
    """
    return _WORD.sub(_recase, name) if name.isupper() else name


def _recase(match: re.Match[str]) -> str:
    word = match[0]
    if word in SMALL_WORDS and match.start() > 0:
        return word.lower()
    return word if word in ABBREVIATIONS or not _VOWEL.search(word) else word.capitalize()
