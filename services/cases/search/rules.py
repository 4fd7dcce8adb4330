"""Rules for explaining a search hit, and for choosing a firm's usual case types."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Collection, Iterable, Sequence

from services.cases.catalogue.case_type import meter_number_tail
from services.cases.contract.types.case import MatchedAnswer
from services.cases.contract.types.catalogue import FieldView

MAX_MATCHES = 3
EXCERPT_WORDS = 12
USUAL_TYPES = 3
_MIN_PREFIX = 3
"""Shorter search words must equal a word, or a house number would match every phone number."""
_LETTERS = str.maketrans({"ø": "o", "æ": "ae"})
_WORD = re.compile(r"\w+")


def match_answers(
    answers: Iterable[tuple[FieldView, str]], q: str, stems: Sequence[str]
) -> list[MatchedAnswer]:
    """Return the answers that contain a word of the search, those with the most words first."""
    terms = {*_words(q), *_words(" ".join(stems))}
    scored = []
    for field, value in answers:
        hits = _matching(terms, f"{value} {meter_number_tail(field, value)}")
        if hits:
            scored.append((hits, MatchedAnswer(label=field.label, value=_excerpt(value, terms))))
    scored.sort(key=lambda each: -each[0])
    return [answer for _hits, answer in scored[:MAX_MATCHES]]


def rank_types(
    submitted: Sequence[str], common: Sequence[str], allowed: Sequence[str], quick: Collection[str]
) -> list[str]:
    """Return the codes of the usual types: the most submitted, then `common`, then any allowed.

    `submitted` has one code per case, newest first, so that the latest type wins a tie. If no
    usual type is in `quick`, the best that is takes the last place: a phone caches a one-page form
    for offline use only if the start page links to it.
    """
    used = [code for code, _count in Counter(submitted).most_common()]
    ranked = [code for code in dict.fromkeys([*used, *common, *allowed]) if code in allowed]
    best_quick = next((code for code in ranked if code in quick), None)
    if best_quick and best_quick not in ranked[:USUAL_TYPES]:
        return [*ranked[: USUAL_TYPES - 1], best_quick]
    return ranked[:USUAL_TYPES]


def _words(text: str) -> list[str]:
    """Split a text into words in lower case without accents, like the search index."""
    letters = unicodedata.normalize("NFKD", text.lower().translate(_LETTERS))
    return _WORD.findall("".join(each for each in letters if not unicodedata.combining(each)))


def _matching(terms: set[str], text: str) -> int:
    words = _words(text)
    return sum(
        any(word.startswith(term) if len(term) >= _MIN_PREFIX else word == term for word in words)
        for term in terms
    )


def _excerpt(value: str, terms: set[str]) -> str:
    words = value.split()
    first = next((at for at, word in enumerate(words) if _matching(terms, word)), 0)
    start = max(0, min(first - EXCERPT_WORDS // 2, len(words) - EXCERPT_WORDS))
    end = start + EXCERPT_WORDS
    return " ".join([*["…"] * (start > 0), *words[start:end], *["…"] * (end < len(words))])
