"""Names that a redaction leaves although they resemble a phrase, or are a part of one."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from difflib import get_close_matches
from itertools import groupby

from services.documents.inspection.search_text import RING, SearchText
from services.documents.inspection.text_layout import Glyph

MIN_LETTERS = 3
MIN_SIMILARITY = 0.8
"""One wrong letter in five."""
_PLAIN = (("aa", "a"), (RING, ""), ("ae", "a"), ("oe", "o"), ("ø", "o"))


def find_near_matches(
    glyphs: Sequence[Glyph], phrases: Sequence[str], removed: Container[Glyph]
) -> Iterator[tuple[int, str]]:
    """Yield a phrase's index and a remaining, capitalised word that is like one of its words."""
    words = (list(run) for is_word, run in groupby(glyphs, _is_letter) if is_word)
    left = ("".join(x.character for x in word) for word in words if word[0] not in removed)
    names = {each: _plain(each) for each in left if each[0].isupper() and len(each) >= MIN_LETTERS}
    for index, phrase in enumerate(phrases):
        parts = [_plain(each) for each in phrase.replace("-", " ").split()]
        for name, plain in names.items():
            if get_close_matches(plain, parts, n=1, cutoff=MIN_SIMILARITY):
                yield index, name


def _is_letter(glyph: Glyph) -> bool:
    return glyph.character.isalpha() or glyph.character == RING


def _plain(word: str) -> str:
    """Return the word as a keyboard without Norwegian letters might have it."""
    plain = SearchText(word).letters
    for written, simpler in _PLAIN:
        plain = plain.replace(written, simpler)
    return plain
