"""Finding a phrase in a page's text, however it is cased, spaced, hyphenated or encoded."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Iterator
from functools import lru_cache

HYPHENS = frozenset("-\u2010\u2011\u00ad\u0002\ufffe")
"""PDFium reports a hyphen at the end of a line as U+0002 or U+FFFE."""
APOSTROPHES = frozenset("'`\u00b4\u02b9\u02bb\u02bc\u2018\u2019\u201b\u2032\uff07")
MINUS = "\u2212"
RING = "\u030a"
"""Not dropped like the accents, since å is a letter of its own: `Ås` must not remove `plast`."""
_PREFIX = re.compile(r"^\(?(\+|00) ?(47\)?(?=([ .-]?\d){8}$)|(?=\d([ .()-]*\d){8,}$))")
"""Norway's country code before a phone number, or the `+` or `00` before another country's."""


@lru_cache(maxsize=4096)
def _fold(character: str) -> str:
    """Return a character's form for comparison. A dash separates words, as a space does."""
    category = unicodedata.category(character)
    if character in HYPHENS:
        return "-"
    if character.isspace() or category == "Pd" or character == MINUS:
        return " "
    if character in APOSTROPHES:
        return "'"
    if category == "Cf":
        return ""
    parts = unicodedata.normalize("NFKD", character).casefold().replace("æ", "ae")
    return "".join(each for each in parts if each == RING or not unicodedata.combining(each))


class SearchText:
    """A text without spaces and dashes, with case, ligatures, accents and apostrophes folded."""

    def __init__(self, characters: Iterable[str]) -> None:
        letters: list[str] = []
        self._indexes: list[int] = []
        """The index in `characters` of each letter."""
        self._word_starts = {0}
        self.hyphens: set[int] = set()
        """The positions in `letters` that follow a hyphen."""
        for index, folded in enumerate(map(_fold, characters)):
            if folded == "-":
                self.hyphens.add(len(letters))
            elif folded == " " or (folded == "." and "".join(letters[-1:]).isdigit()):
                if len(letters) not in self.hyphens:
                    self._word_starts.add(len(letters))
            else:
                letters += folded
                self._indexes += [index] * len(folded)
        self.letters = "".join(letters)

    @classmethod
    def of_phrase(cls, phrase: str) -> SearchText:
        """Return what to search for: of a phone number, the part that all its forms have."""
        return cls(_PREFIX.sub("", phrase).strip())

    def find(self, phrase: SearchText) -> Iterator[list[int]]:
        """Yield the character indexes of each match, extended to whole words.

        A match that has a space which the phrase lacks must begin a word, so that `Eva` is found
        in `E v a` but not in `hele vannet`. A country code counts as a word of its own.
        """
        start = self.letters.find(phrase.letters) if phrase.letters else -1
        while start >= 0:
            end = start + len(phrase.letters)
            gaps = {at - start for at in range(start, end) if at in self._word_starts}
            begins = not self.continues_word(start) or self.letters.endswith(
                ("+47", "0047"), 0, start
            )
            if begins or all(map(phrase.breaks_at, gaps)):
                yield self.whole_words(start, end)
            start = self.letters.find(phrase.letters, start + 1)

    def beginnings(self, phrase: SearchText) -> Iterator[int]:
        """Yield each position from which the rest of the text is the phrase's first part."""
        first = phrase.letters[0]
        start = self.letters.find(first, max(0, len(self.letters) - len(phrase.letters) + 1))
        while start >= 0:
            if phrase.letters.startswith(self.letters[start:]):
                yield start
            start = self.letters.find(first, start + 1)

    def breaks_at(self, at: int) -> bool:
        """Return whether a space or dash precedes this position in `letters`."""
        return at in self._word_starts or at in self.hyphens

    def whole_words(self, start: int, end: int) -> list[int]:
        """Return the character indexes of a range of `letters`, extended to whole words."""
        while self.continues_word(start):
            start -= 1
        while self.continues_word(end):
            end += 1
        indexes = self._indexes[start:end]
        if end >= len(self.letters) and len(self.letters) in self.hyphens:
            indexes.append(indexes[-1] + 1)
        return indexes

    def continues_word(self, at: int) -> bool:
        """Return whether this position in `letters` is inside a word."""
        if at in self._word_starts or at >= len(self.letters):
            return False
        pair = self.letters[at - 1 : at + 1]
        return all(each.isalnum() or unicodedata.combining(each) for each in pair)
