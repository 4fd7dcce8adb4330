"""Detect regular expressions with catastrophic backtracking by static analysis.

Python's engine tries every path before it fails. A loop that matches the same text in two ways
takes exponential time; two consecutive loops that match the same text take polynomial time (Weber
and Seidl, On the degree of ambiguity of finite automata).
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product

from tests.architecture.checks.automaton import Automaton

Places = tuple[int, ...]
"""A state of the product automaton: one position per simultaneous run over the same text."""


def danger(pattern: str | bytes, flags: int = 0, *, method: str = "match") -> str:
    """Return `exponential` or `polynomial`, or an empty string for linear time.

    Raises ValueError for a pattern with a backreference.
    """
    if _doubles(Automaton(pattern, flags)):
        return "exponential"
    anywhere = method not in ("match", "fullmatch")
    it = Automaton(pattern, flags, anywhere=anywhere)
    return "polynomial" if _shares(it, whole=method == "fullmatch") else ""


def _doubles(it: Automaton) -> bool:
    """Detect exponential ambiguity: two different cycles through a position on one text."""
    for place, loop in _loops(it).items():
        if any(ways > 1 and after in loop for after, ways in it.follows[place].items()):
            return True
        inside = (loop, loop)
        parted = (at for at in _reached(it, (place, place), inside) if at[0] != at[1])
        if any((place, place) in _reached(it, at, inside) for at in parted):
            return True
    return False


def _shares(it: Automaton, *, whole: bool) -> bool:
    """Detect polynomial ambiguity: one text matches two loops and the path between them.

    Unless the whole text must match, a run that reaches a final state stops backtracking.
    """
    ends = frozenset() if whole or it.anchored else it.last
    everywhere = frozenset(range(len(it.letters)))
    loops = _loops(it)
    for (one, first), (other, second) in product(loops.items(), repeat=2):
        if other in first or other in ends:
            continue
        inside = (first, everywhere - ends, second)
        if (one, other, other) in _reached(it, (one, one, other), inside, ends):
            return True
    return False


def _loops(it: Automaton) -> dict[int, frozenset[int]]:
    """Map each position on a cycle to its strongly connected component."""
    everywhere = frozenset(range(len(it.letters)))
    after = {place: _reached(it, (place,), (everywhere,)) for place in everywhere}
    return {
        place: frozenset(each for (each,) in reached if (place,) in after[each])
        for place, reached in after.items()
        if (place,) in reached
    }


def _reached(
    it: Automaton,
    start: Places,
    inside: tuple[frozenset[int], ...],
    ends: frozenset[int] = frozenset(),
) -> set[Places]:
    """Return the product states reachable by a non-empty text."""
    found: set[Places] = set()
    waiting = [start]
    while waiting:
        for at in _next(it, waiting.pop(), inside, ends):
            if at not in found:
                found.add(at)
                waiting.append(at)
    return found


def _next(
    it: Automaton, at: Places, inside: tuple[frozenset[int], ...], ends: frozenset[int]
) -> Iterator[Places]:
    """Yield successor states, except by characters that take the last run to a final state."""
    done = frozenset[int]().union(*(it.letters[end] for end in ends & it.follows[at[-1]].keys()))
    ways = [it.follows[place].keys() & room for place, room in zip(at, inside, strict=True)]
    for chosen in product(*ways):
        if frozenset.intersection(*(it.letters[place] for place in chosen)) - done:
            yield chosen
