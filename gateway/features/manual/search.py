"""Full-text search of the user manual.

Norwegian words are compounded and inflected, and queries contain typos. Words are therefore matched
by stem, as parts of compounds and, if nothing else matches, with one letter wrong.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from math import log
from pathlib import Path

import yaml

from gateway.ui.manual.chapter import Chapter, Section
from services.chassis.norway import plain_words

_WORDS: Mapping[str, str] = yaml.safe_load(
    Path(__file__).with_name("words.yaml").read_text("utf-8")
)
STOP_WORDS = frozenset(plain_words(_WORDS["aside"]))
"""Stop words, which are ignored in both the index and the query."""
_ENDINGS = sorted(_WORDS["endings"].split(), key=len, reverse=True)
_SHORTEST_STEM = 3
_SHORTEST_PART = 4
"""Minimum length of a substring match. Shorter words occur inside too many others."""
_SHORTEST_FUZZY = 5

TITLE, ASKED_AS, CHAPTER, TEXT = 8.0, 8.0, 3.0, 1.0
"""The weight of a word by the field in which it occurs."""
SAME, INFLECTED, MISSPELT, LONGER, PART = 1.0, 0.9, 0.7, 0.6, 0.5
"""Score factors by match type: exact, inflected, misspelt, inside a longer word, compound's end."""
MIN_MATCH_SHARE = 0.35
"""The minimum share of the query, by weight, that a section must match."""
UNKNOWN = 0.5
"""The weight of a query word absent from the manual, relative to the manual's rarest words."""
MAX_HITS = 10


@dataclass(frozen=True)
class Hit:
    """A search result: a section of a manual chapter."""

    chapter: Chapter
    place: Section


class Index:
    """An inverted index from word stems to manual sections."""

    def __init__(self, chapters: Iterable[Chapter]) -> None:
        self._hits = [Hit(each, place) for each in chapters for place in each.places]
        self._weights: dict[str, dict[int, float]] = defaultdict(dict)
        for number, hit in enumerate(self._hits):
            for word, weight in _weighted(hit):
                before = self._weights[word].get(number, 0.0)
                self._weights[word][number] = max(before, weight)
        self._blurred: dict[str, set[str]] = defaultdict(set)
        for word in self._weights:
            for blurred in _deletion_variants(word):
                self._blurred[blurred].add(word)

    def search(self, question: str) -> list[Hit]:
        """Return the best matching section of each matching chapter, best first."""
        requested = [
            word for word in dict.fromkeys(plain_words(question)) if word not in STOP_WORDS
        ]
        found = [self._find(stem(word)) for word in requested]
        if not any(found):
            return []
        worth = [self._rarity(len(places)) for places in found]
        scores: dict[int, float] = defaultdict(float)
        fits: dict[int, float] = defaultdict(float)
        for places, each in zip(found, worth, strict=True):
            for number, weight in places.items():
                scores[number] += weight * each
                fits[number] += each
        best: dict[str, Hit] = {}
        for number, _ in sorted(scores.items(), key=lambda pair: (-pair[1], pair[0])):
            if fits[number] >= MIN_MATCH_SHARE * sum(worth):
                best.setdefault(self._hits[number].chapter.slug, self._hits[number])
        return list(best.values())[:MAX_HITS]

    def _find(self, requested: str) -> Mapping[int, float]:
        """Return the score of each section that contains the stem or a similar one."""
        alike = {word: fit for word in self._weights if (fit := _fit(requested, word))}
        best = max(alike.values(), default=0.0)
        if best <= PART:
            close = {
                word
                for blurred in _deletion_variants(requested)
                for word in self._blurred.get(blurred, ())
            }
            alike |= dict.fromkeys(close, MISSPELT)
        elif best >= INFLECTED:  # a close match excludes matches on compound parts
            alike = {word: fit for word, fit in alike.items() if fit != PART}
        places: dict[int, float] = {}
        for word, fit in alike.items():
            for number, weight in self._weights[word].items():
                places[number] = max(places.get(number, 0.0), weight * fit)
        return places

    def _rarity(self, places: int) -> float:
        """Return a word's inverse document frequency, discounted if it occurs nowhere."""
        return log(1 + len(self._hits) / places) if places else UNKNOWN * log(1 + len(self._hits))


def stem(word: str) -> str:
    """Strip a word's endings: `bestillingene` and `bestiller` both become `bestill`."""
    for _ in range(2):
        for ending in _ENDINGS:
            if word.endswith(ending) and len(word) - len(ending) >= _SHORTEST_STEM:
                word = word.removesuffix(ending)
                break
    return word


def _weighted(hit: Hit) -> Iterator[tuple[str, float]]:
    """Yield a section's stems with their weights, including those of its chapter's title."""
    for text, weight in (
        (hit.place.title, TITLE),
        (hit.place.asked_as, ASKED_AS),
        (hit.chapter.title, CHAPTER),
        (hit.place.text, TEXT),
    ):
        for word in plain_words(text):
            if word not in STOP_WORDS:
                yield stem(word), weight


def _fit(requested: str, word: str) -> float:
    """Return how well an indexed word matches a query word, or 0 if it does not.

    The query `måler` matches `vannmåler`. The query `vannstenging` matches its last part,
    `stenging`, but not `vann`.
    """
    if requested == word:
        return SAME
    shorter, longer = sorted((requested, word), key=len)
    if len(shorter) < _SHORTEST_PART:
        return 0.0
    if longer.startswith(shorter) and len(longer) - len(shorter) < _SHORTEST_PART:
        return INFLECTED
    if longer == word:
        return LONGER if shorter in longer else 0.0
    return PART if longer.endswith(shorter) else 0.0


def _deletion_variants(word: str) -> set[str]:
    """Return the word and its one-letter deletions. Words one edit apart share a variant."""
    if len(word) < _SHORTEST_FUZZY:
        return set()
    return {word, *(word[:at] + word[at + 1 :] for at in range(len(word)))}
