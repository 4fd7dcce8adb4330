"""Finding a phrase by where its letters are on the page.

The order of the text in a PDF says little about how it is read: headers, other table cells and
stamps can come in the middle of a name. So letters are joined into lines by their position, and a
phrase that reaches the end of a line is tried on every line where a reader could continue.
Distances are in heights of the line. In doubt, the search matches.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from math import inf, isclose

from services.documents.inspection.search_text import SearchText

Box = tuple[float, float, float, float]
WORD_GAP, CELL_GAP = 0.12, 0.6
"""The least gaps between two words, and between two cells or columns."""
SAME_ROW, SAME_PARAGRAPH, NEXT_ROW = 0.5, 1.6, 3.5
"""The greatest distances between baselines."""
MARGIN_ROWS = 3
"""How many rows of a header or footer can adjoin the text."""
DISTINCTIVE_LETTERS = 8
"""A phrase may wrap inside a word if it, and the two lines together, have this many letters.

Shorter pieces often meet by chance, above all in a table of numbers.
"""
CONTEXT_CHARACTERS = 25


@dataclass(eq=False, slots=True)
class Glyph:
    """A character. `start`, `end` and `baseline` are in points, with its text turned upright."""

    character: str
    page: int = 0
    box: Box = (0, 0, 0, 0)
    """Left, bottom, right and top in the page's own coordinates."""
    angle: int = 0
    start: float = 0
    end: float = 0
    baseline: float = 0
    """Increases downwards."""
    height: float = 0

    def adjoins(self, following: Glyph) -> bool:
        """Return whether the other glyph comes right after this one, in the same cell."""
        height = max(self.height, following.height)
        return (
            self.angle == following.angle
            and abs(self.baseline - following.baseline) < SAME_ROW * height
            and self.start <= following.start < self.end + CELL_GAP * height
        )


SPACE = Glyph(" ")


@dataclass(frozen=True)
class Match:
    """One occurrence of a phrase, and its text with a few words around it."""

    glyphs: list[Glyph]
    context: str


class Text:
    """A searchable sequence of glyphs."""

    def __init__(self, glyphs: list[Glyph]) -> None:
        self.glyphs = glyphs

    @cached_property
    def search(self) -> SearchText:
        """The glyphs' characters."""
        return SearchText(glyph.character for glyph in self.glyphs)

    def match(self, indexes: Sequence[int]) -> Match:
        """Return the match that consists of these glyphs."""
        start, end = max(0, indexes[0] - CONTEXT_CHARACTERS), indexes[-1] + 1 + CONTEXT_CHARACTERS
        context = "".join(glyph.character for glyph in self.glyphs[start:end])
        context = "…" * (start > 0) + context + "…" * (end < len(self.glyphs))
        covered = self.glyphs[indexes[0] : indexes[-1] + 1]
        return Match([glyph for glyph in covered if glyph is not SPACE], context)


class Line(Text):
    """The glyphs on one baseline within a cell or column."""

    def __init__(self, glyphs: list[Glyph], parallel: list[Line]) -> None:
        """`parallel` is the list of the page's lines in the same direction."""
        super().__init__(glyphs)
        self._parallel = parallel
        first, tallest = glyphs[0], max(glyphs, key=lambda glyph: glyph.height)
        self.page, self.start, self.end = first.page, first.start, glyphs[-1].end
        self.baseline, self.height = tallest.baseline, max(tallest.height, 1)

    def drop_to(self, other: Line) -> float:
        """Return how far below this line the other is."""
        return (other.baseline - self.baseline) / max(self.height, other.height)

    def shares_column(self, other: Line) -> bool:
        """Return whether the lines overlap sideways."""
        return other.start < self.end and self.start < other.end

    @cached_property
    def beside(self) -> list[Line]:
        """The lines that can be the next cell of the row."""
        last = self.glyphs[-1].start
        right = [
            each for each in self._parallel if each.start > last and abs(self.drop_to(each)) < 1
        ]
        level = (each.end for each in right if abs(self.drop_to(each)) < SAME_ROW)
        limit = min(level, default=inf)
        return [each for each in right if each.start <= limit]

    @cached_property
    def below(self) -> list[Line]:
        """The lines that can be the next row. Text of another size, such as a stamp, is passed."""
        reach = self.end + NEXT_ROW * self.height
        near = [
            each
            for each in self._parallel
            if each.start < reach and SAME_ROW <= self.drop_to(each) <= NEXT_ROW
        ]
        alike = (each for each in near if isclose(each.height, self.height, rel_tol=0.05))
        limit = min(map(self.drop_to, filter(self.shares_column, alike)), default=inf)
        return [each for each in near if self.drop_to(each) < limit + SAME_ROW]

    def may_precede_column(self, other: Line) -> bool:
        """Return whether this line can end a column or page, and the other begin the next."""
        is_later = other.page > self.page or (
            other._parallel is self._parallel
            and other.start > self.end
            and other.baseline < self.baseline
        )
        return is_later and self._is_outermost[1] and other._is_outermost[0]

    @cached_property
    def _is_outermost(self) -> list[bool]:
        """Whether the line can be the first of its column, and whether it can be the last."""
        drops = set(map(self.drop_to, filter(self.shares_column, self._parallel)))
        sides = ([way * each for each in drops if way * each >= SAME_ROW] for way in (-1, 1))
        return [len(beyond) <= MARGIN_ROWS or min(beyond) > SAME_PARAGRAPH for beyond in sides]


class PageLayout:
    """A page's glyphs, in the file's order and as lines."""

    def __init__(self, glyphs: list[Glyph]) -> None:
        self.in_file_order = Text(glyphs)
        by_angle: dict[int, list[Line]] = defaultdict(list)
        for joined in _join(_runs(glyphs)):
            parallel = by_angle[joined[0].angle]
            if (line := Line(joined, parallel)).search.letters:
                parallel.append(line)
        self.lines = [line for parallel in by_angle.values() for line in parallel]

    def find(self, phrase: SearchText, next_page: PageLayout) -> list[Match]:
        """Return the matches that begin on this page."""
        if not phrase.letters:
            return []
        # The file's order also finds text that is vertical, curved or written from the right.
        unbroken = [
            text.match(each)
            for text in (*self.lines, self.in_file_order)
            for each in text.search.find(phrase)
        ]
        search = _BrokenPhrase(phrase, [*self.lines, *next_page.lines])
        broken = [match for line in self.lines for match in search.beginning_in(line)]
        found: dict[Glyph, Match] = {}
        for match in (*broken, *unbroken):
            first = next((glyph for glyph in match.glyphs if glyph in found), match.glyphs[0])
            same = found.setdefault(first, match)
            covered = set(same.glyphs)
            same.glyphs.extend(glyph for glyph in match.glyphs if glyph not in covered)
        return [
            found[first] for first in sorted(found, key=lambda glyph: (glyph.baseline, glyph.start))
        ]


class _BrokenPhrase:
    """The search for one phrase across the ends of lines. `at` counts its letters found so far."""

    def __init__(self, phrase: SearchText, lines: list[Line]) -> None:
        self._phrase, self._lines = phrase, lines
        self._fitting, self._endings = cache(self._find_fitting), cache(self._find_endings)

    def beginning_in(self, line: Line) -> Iterator[Match]:
        """Yield the matches that begin in the line and end in another."""
        text, end = line.search, len(line.search.letters)
        for start in text.beginnings(self._phrase):
            may_begin = not text.continues_word(start) or self._is_natural_break(line, end - start)
            if may_begin and (rest := self._endings(line, end - start)):
                parts = [line.match(text.whole_words(start, end))]
                parts += [each.match(each.search.whole_words(0, rest[each])) for each in rest]
                glyphs = [glyph for part in parts for glyph in part.glyphs]
                yield Match(glyphs, " ".join(part.context for part in parts))

    def _find_fitting(self, at: int) -> list[Line]:
        rest = self._phrase.letters[at:]
        return [each for each in self._lines if rest.startswith(each.search.letters[: len(rest)])]

    def _find_endings(self, line: Line, at: int) -> dict[Line, int]:
        """Return all lines that can complete the phrase, with the letters used of each."""
        left, found = len(self._phrase.letters) - at, dict[Line, int]()
        for other in self._continuations(line, at):
            length = len(other.search.letters)
            if length >= left:
                found[other] = left
            elif more := self._endings(other, at + length):
                found |= {other: length, **more}
        return found

    def _continuations(self, line: Line, at: int) -> Iterator[Line]:
        """Yield the lines that fit in the next cell, row, column or page."""
        fitting, rest = self._fitting(at), self._phrase.letters[at:]
        yield from (each for each in fitting if each in line.beside)
        if not self._is_natural_break(line, at):
            if len(self._phrase.letters) < DISTINCTIVE_LETTERS:
                return
            least = DISTINCTIVE_LETTERS - len(line.search.letters)
            fitting = [each for each in fitting if len(each.search.letters) >= least]
        below = [each for each in fitting if each in line.below]
        yield from below
        underneath = filter(line.shares_column, below)
        if not any(each.search.letters.startswith(rest) for each in underneath):
            yield from filter(line.may_precede_column, fitting)

    def _is_natural_break(self, line: Line, at: int) -> bool:
        return self._phrase.breaks_at(at) or len(line.search.letters) in line.search.hyphens


def _runs(glyphs: Iterable[Glyph]) -> list[list[Glyph]]:
    """Split the file's order wherever it jumps, so that overlapping texts stay apart."""
    runs: list[list[Glyph]] = []
    after_space = False
    for glyph in glyphs:
        if glyph is SPACE:
            after_space = True
            continue
        if runs and runs[-1][-1].adjoins(glyph):
            runs[-1] += [SPACE, glyph] if after_space else [glyph]
        else:
            runs.append([glyph])
        after_space = False
    return runs


def _join(runs: list[list[Glyph]]) -> Iterator[list[Glyph]]:
    """Append each run to the line that ends nearest to its start, if one adjoins it."""
    rows: dict[int, list[list[Glyph]]] = defaultdict(list)
    for run in sorted(runs, key=lambda run: run[0].start):
        first, row = run[0], round(run[0].baseline)
        before = [
            line
            for near in (row, row - 1, row + 1)
            for line in rows[near]
            if line[-1].adjoins(first)
        ]
        if not before:
            rows[row].append(run)
            continue
        gaps = [abs(first.start - line[-1].end) for line in before]
        nearest = before[gaps.index(min(gaps))]
        nearest += [SPACE, *run] if first.start - nearest[-1].end > WORD_GAP * first.height else run
    for lines in rows.values():
        yield from lines
