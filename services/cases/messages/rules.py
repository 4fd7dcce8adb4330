"""Matching of `@name` in an internal note against the names of colleagues."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from services.cases.contract.types.parties import PersonRef

_AT_SIGN = re.compile(r"(?<![\w.])@(?=\w)")
"""An @ that starts a word, unlike the one in an e-mail address."""
_WORD_CONTINUES = re.compile(r"-?\w")


@dataclass(frozen=True)
class Mention:
    """The colleagues whom one `@name` matches equally well."""

    people: list[PersonRef]

    @property
    def is_ambiguous(self) -> bool:
        """Whether the full name would match fewer people. It cannot separate namesakes."""
        return len({person.name.casefold() for person in self.people}) > 1


def find_mentions(text: str, colleagues: Sequence[PersonRef]) -> list[Mention]:
    """Return the mentions that match a colleague, ignoring case.

    A mention is a name's first word or words. The longest match wins, and a complete name wins
    over the beginning of a longer one: `@Geir Berg` does not mean Geir Berg Olsen if a Geir Berg
    exists.
    """
    folded = text.casefold()
    names = [(person, person.name.casefold().split()) for person in colleagues]
    mentions = []
    for sign in _AT_SIGN.finditer(folded):
        scored = [(person, _score(folded, sign.end(), words)) for person, words in names]
        best = max((score for _person, score in scored), default=(0, False))
        if best[0]:
            mentions.append(Mention([person for person, score in scored if score == best]))
    return mentions


def _score(text: str, start: int, words: Sequence[str]) -> tuple[int, bool]:
    """Return how many words of a name occur at `start`, and whether that is the whole name."""
    for count in range(len(words), 0, -1):
        name = " ".join(words[:count])
        if text.startswith(name, start) and not _WORD_CONTINUES.match(text, start + len(name)):
            return count, count == len(words)
    return 0, False
