"""Finds the place in the manual that answers a question asked in somebody's own words.

Norwegian joins words and bends them, and people misspell them. So words are compared without their
endings, as parts of each other, and, when nothing else fits, with one letter wrong.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from math import log
from pathlib import Path

import yaml

from gateway.ui.manual.chapter import Chapter, Place
from services.chassis.norway import plain_words

_WORDS: Mapping[str, str] = yaml.safe_load(
    Path(__file__).with_name("words.yaml").read_text("utf-8")
)
ASIDE = frozenset(plain_words(_WORDS["aside"]))
"""Words that say nothing of what is asked about."""
_ENDINGS = sorted(_WORDS["endings"].split(), key=len, reverse=True)
_SHORTEST_STEM = 3
_SHORTEST_PART = 4
"""Shorter words stand in too many others to say anything."""
_SHORTEST_BLURRED = 5

TITLE, ASKED_AS, CHAPTER, TEXT = 8.0, 8.0, 3.0, 1.0
"""What a word counts by where it stands."""
SAME, BENT, MISSPELT, LONGER, PART = 1.0, 0.9, 0.7, 0.6, 0.5
"""What it counts by how it resembles the one that is asked for."""
MUST_FIT = 0.35
"""So much of the question, by weight, has to be found."""
UNKNOWN = 0.5
"""What a word that the manual never uses weighs in that, beside its rarest ones."""
MOST_HITS = 10


@dataclass(frozen=True)
class Hit:
    """A place that answers."""

    chapter: Chapter
    place: Place


class Index:
    """Where each word of a manual stands."""

    def __init__(self, chapters: Iterable[Chapter]) -> None:
        self._hits = [Hit(each, place) for each in chapters for place in each.places]
        self._weights: dict[str, dict[int, float]] = defaultdict(dict)
        for number, hit in enumerate(self._hits):
            for word, weight in _weighted(hit):
                before = self._weights[word].get(number, 0.0)
                self._weights[word][number] = max(before, weight)
        self._blurred: dict[str, set[str]] = defaultdict(set)
        for word in self._weights:
            for blurred in _blur(word):
                self._blurred[blurred].add(word)

    def search(self, question: str) -> list[Hit]:
        """The best place of each chapter that answers, best first."""
        asked = [word for word in dict.fromkeys(plain_words(question)) if word not in ASIDE]
        found = [self._find(stem(word)) for word in asked]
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
            if fits[number] >= MUST_FIT * sum(worth):
                best.setdefault(self._hits[number].chapter.slug, self._hits[number])
        return list(best.values())[:MOST_HITS]

    def _find(self, asked: str) -> Mapping[int, float]:
        """Where the word stands, or one like it, and what it counts there."""
        alike = {word: fit for word in self._weights if (fit := _fit(asked, word))}
        best = max(alike.values(), default=0.0)
        if best <= PART:
            close = {word for blurred in _blur(asked) for word in self._blurred.get(blurred, ())}
            alike |= dict.fromkeys(close, MISSPELT)
        elif best >= BENT:  # a known word means itself, not its parts
            alike = {word: fit for word, fit in alike.items() if fit != PART}
        places: dict[int, float] = {}
        for word, fit in alike.items():
            for number, weight in self._weights[word].items():
                places[number] = max(places.get(number, 0.0), weight * fit)
        return places

    def _rarity(self, places: int) -> float:
        """A word that stands everywhere tells little; one that stands nowhere may be idle."""
        return log(1 + len(self._hits) / places) if places else UNKNOWN * log(1 + len(self._hits))


def stem(word: str) -> str:
    """The word without its endings: `bestillingene` and `bestiller` are both `bestill`."""
    for _ in range(2):
        for ending in _ENDINGS:
            if word.endswith(ending) and len(word) - len(ending) >= _SHORTEST_STEM:
                word = word.removesuffix(ending)
                break
    return word


def _weighted(hit: Hit) -> Iterator[tuple[str, float]]:
    """The stems of a place; its chapter's title counts for all of them."""
    for text, weight in (
        (hit.place.title, TITLE),
        (hit.place.asked_as, ASKED_AS),
        (hit.chapter.title, CHAPTER),
        (hit.place.text, TEXT),
    ):
        for word in plain_words(text):
            if word not in ASIDE:
                yield stem(word), weight


def _fit(asked: str, word: str) -> float:
    """How much a word of the manual is what somebody asks for; 0 when it is another.

    `vannmåler` answers who asks for a `måler`. Who asks for `vannstenging` means `stenging`, the
    last part, and not water.
    """
    if asked == word:
        return SAME
    shorter, longer = sorted((asked, word), key=len)
    if len(shorter) < _SHORTEST_PART:
        return 0.0
    if longer.startswith(shorter) and len(longer) - len(shorter) < _SHORTEST_PART:
        return BENT
    if longer == word:
        return LONGER if shorter in longer else 0.0
    return PART if longer.endswith(shorter) else 0.0


def _blur(word: str) -> set[str]:
    """The word, and each with a letter left out: two that are a letter apart share one."""
    if len(word) < _SHORTEST_BLURRED:
        return set()
    return {word, *(word[:at] + word[at + 1 :] for at in range(len(word)))}
