"""Build the Glushkov automaton of a regular expression, counting ambiguous transitions."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from functools import reduce
from re import _constants as codes  # type: ignore[attr-defined]  # no public name for the tree
from re import _parser  # type: ignore[attr-defined]
from typing import Any

LETTERS = frozenset({*range(256), 0x2003, 0x0663, 0x0416, 0x4E2D})
"""The test alphabet: all bytes plus a Unicode space, digit, cased letter and uncased letter."""
FEW = 3
"""A repetition with a larger upper bound is treated as unbounded."""
_CATEGORIES = {
    codes.CATEGORY_DIGIT: r"\d",
    codes.CATEGORY_NOT_DIGIT: r"\D",
    codes.CATEGORY_SPACE: r"\s",
    codes.CATEGORY_NOT_SPACE: r"\S",
    codes.CATEGORY_WORD: r"\w",
    codes.CATEGORY_NOT_WORD: r"\W",
}


@dataclass
class Part:
    """A subpattern's first and last positions, and its number of ways to match the empty string.

    Positions are counted with multiplicity (Glushkov's construction).
    """

    empty: int = 1
    first: Counter[int] = field(default_factory=Counter)
    last: Counter[int] = field(default_factory=Counter)


class Automaton:
    """A position automaton with counted transitions.

    `letters[n]` holds the characters that position n matches; `follows[n][m]` is the number of
    transitions from n to m.
    """

    def __init__(self, pattern: str | bytes, flags: int = 0, *, anywhere: bool = False) -> None:
        self._flags = re.compile(pattern, flags).flags & (re.IGNORECASE | re.ASCII | re.DOTALL)
        self._encode: Callable[[int], Any] = (
            (lambda letter: bytes([letter])) if isinstance(pattern, bytes) else chr
        )
        self._all = LETTERS if isinstance(pattern, str) else frozenset(range(256))
        self.letters: list[frozenset[int]] = []
        self.follows: list[Counter[int]] = []
        self.anchored = False
        """Whether the pattern has anchors or lookarounds, so a final state may still fail."""
        whole = self._sequence(_parser.parse(pattern, flags))
        self.last = frozenset(whole.last)
        if anywhere:
            before = self._star(lambda: self._place(self._all))
            self._join(before, whole)

    def _sequence(self, tree: Iterable[tuple[Any, Any]]) -> Part:
        return reduce(self._join, (self._part(code, value) for code, value in tree), Part())

    def _part(self, code: Any, value: Any) -> Part:
        if code in (codes.MAX_REPEAT, codes.MIN_REPEAT, codes.POSSESSIVE_REPEAT):
            least, most, inner = value
            return self._repeat(int(least), int(most), lambda: self._sequence(inner))
        if code in (codes.SUBPATTERN, codes.ATOMIC_GROUP):
            return self._sequence(value[-1] if code is codes.SUBPATTERN else value)
        if code is codes.BRANCH:
            return self._either(*(self._sequence(each) for each in value[1]))
        if code in (codes.AT, codes.ASSERT, codes.ASSERT_NOT):
            self.anchored = True
            if code is not codes.AT:
                self._sequence(value[1])
            return Part()
        return self._place(self._read_by(code, value))

    def _place(self, letters: frozenset[int]) -> Part:
        self.letters.append(letters)
        self.follows.append(Counter())
        here = len(self.letters) - 1
        return Part(0, Counter([here]), Counter([here]))

    def _join(self, one: Part, other: Part) -> Part:
        self._connect(one, other)
        first = one.first + _times(other.first, one.empty)
        last = other.last + _times(one.last, other.empty)
        return Part(one.empty * other.empty, first, last)

    def _connect(self, one: Part, other: Part) -> None:
        for place, ways in one.last.items():
            self.follows[place] += _times(other.first, ways)

    @staticmethod
    def _either(*parts: Part) -> Part:
        first = sum((part.first for part in parts), Counter[int]())
        last = sum((part.last for part in parts), Counter[int]())
        return Part(sum(part.empty for part in parts), first, last)

    def _repeat(self, least: int, limit: int, make: Callable[[], Part]) -> Part:
        needed = reduce(self._join, (make() for _ in range(min(least, FEW))), Part())
        if limit > FEW:
            return self._join(needed, self._star(make)) if limit > least else needed
        rest = Part()
        for _ in range(limit - least):
            rest = self._either(Part(), self._join(make(), rest))
        return self._join(needed, rest)

    def _star(self, make: Callable[[], Part]) -> Part:
        inner = make()
        self._connect(inner, inner)
        return Part(1, inner.first, inner.last)

    def _read_by(self, code: Any, value: Any) -> frozenset[int]:
        """Return the characters that a position matches; raise ValueError if unsupported."""
        if code is codes.IN:
            items = [item for item in value if item[0] is not codes.NEGATE]
            chosen = frozenset[int]().union(*(self._read_by(*item) for item in items))
            return chosen if len(items) == len(value) else self._all - chosen
        if code is codes.CATEGORY:
            return self._matching(_CATEGORIES[value])
        if code is codes.RANGE:
            low, high = (re.escape(chr(each)) for each in value)
            return self._matching(f"[{low}-{high}]")
        if code is codes.ANY:
            return self._matching(".")
        if code is codes.LITERAL:
            return self._matching(re.escape(chr(value))) | {value}
        if code is codes.NOT_LITERAL:
            return self._all - self._matching(re.escape(chr(value)))
        raise ValueError(f"{code} cannot be judged")

    def _matching(self, one: str) -> frozenset[int]:
        pattern: Any = one if self._encode is chr else one.encode("latin-1")
        single = re.compile(pattern, self._flags)
        return frozenset(each for each in self._all if single.fullmatch(self._encode(each)))


def _times(counted: Counter[int], ways: int) -> Counter[int]:
    return Counter({place: count * ways for place, count in counted.items() if ways})
