"""Finding a phrase in a page's text, however it is cased, spaced, hyphenated or encoded."""

from __future__ import annotations

import unicodedata
from collections.abc import Iterable, Iterator

HYPHENS = frozenset("-\u2010\u00ad\u0002\ufffe")
"""PDFium reports a hyphen at the end of a line as U+0002 or U+FFFE."""


class SearchText:
    """A text without its spaces and hyphens, with case, ligatures and accents in one form."""

    def __init__(self, characters: Iterable[str]) -> None:
        letters: list[str] = []
        self._indexes: list[int] = []
        """The index in `characters` of each letter."""
        self._word_starts = {0}
        after_hyphen = False
        for index, character in enumerate(characters):
            if character in HYPHENS:
                after_hyphen = True
            elif character.isspace() or (character == "." and "".join(letters[-1:]).isdigit()):
                if not after_hyphen:
                    self._word_starts.add(len(letters))
            else:
                after_hyphen = False
                folded = unicodedata.normalize("NFKD", character).casefold()
                letters += folded
                self._indexes += [index] * len(folded)
        self._letters = "".join(letters)

    def find(self, phrase: SearchText) -> Iterator[list[int]]:
        """Yield the character indexes of each match, extended to whole words.

        A match that has a space which the phrase lacks must begin a word, so that `Eva` is found
        in `E v a` but not in `hele vannet`.
        """
        start = self._letters.find(phrase._letters) if phrase._letters else -1
        while start >= 0:
            end = start + len(phrase._letters)
            gaps = {at - start for at in range(start, end) if at in self._word_starts}
            if gaps <= phrase._word_starts or not self._continues_word(start):
                yield self._whole_words(start, end)
            start = self._letters.find(phrase._letters, start + 1)

    def _whole_words(self, start: int, end: int) -> list[int]:
        while self._continues_word(start):
            start -= 1
        while self._continues_word(end):
            end += 1
        return self._indexes[start:end]

    def _continues_word(self, at: int) -> bool:
        if at in self._word_starts or at >= len(self._letters):
            return False
        pair = self._letters[at - 1 : at + 1]
        return all(each.isalnum() or unicodedata.combining(each) for each in pair)
