"""The columns that may hold each field of an import, by their headers and their contents."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date

from services.chassis.messages.tables import ColumnSpec
from services.chassis.norway.places import has_typical_street
from services.chassis.tables.contents import fits, has_value, is_active
from services.chassis.tables.headers import end_of_period, folded, is_earlier, name_of, resembles

_NEW = ("ny", "new")
_VAGUE = ("malested", "leveringsadresse")
"""Headers that may name the site, but also a room or where mail is delivered."""
_CODES = {"0", "n"}
"""These mean "no" beside a "yes". Alone or among other codes, they may mean "normal"."""


class Candidates:
    """Columns are counted from 1."""

    def __init__(
        self, header: Sequence[str], spec: ColumnSpec, sample: Sequence[Sequence[str]]
    ) -> None:
        self.header, self.spec = dict(enumerate(header, start=1)), spec
        self.rows = [dict(enumerate(cells, start=1)) for cells in sample]
        self.names = {number: name_of(cell) for number, cell in self.header.items()}
        self.named = {field: self._named(words) for field, words in spec.headers.items()}
        """The columns with one of a field's headers, the best first."""

    def best(self, field: str, free: Sequence[int]) -> int:
        """Return the column to read unless the user chooses, or 0.

        A column that does not fit is left out if it could refuse rows that are whole without it,
        but not if its words tell active rows from inactive ones. Where the plot is known, an empty
        address of the site is safer than another, which may be the owner's home.
        """
        latest = self._latest(free)
        filled = [number for number in latest if self._cells(field, number)]
        is_address = self.spec.contents.get(field) == "address"
        is_needed = field in self.spec.required or is_address
        fitting = [number for number in filled if self._fits(field, number)]
        empty = [number for number in latest if number not in filled]
        if is_address and any("gnr" in self._row(at) for at in range(len(self.rows))):
            fitting = [n for n in latest if n in fitting or n in empty]
        fitting.sort(key=lambda number: self._is_vague(field, number))
        needed = [n for n in filled if is_needed or self._has_both_statuses(field, n)]
        return next(iter([*fitting, *needed, *empty]), 0)

    def doubts(self, field: str, read: int, used: Collection[int]) -> list[int]:
        """Return the candidates to ask about; none if `read` is the only plausible choice."""
        named = [n for n in self._latest(self.named[field]) if n == read or n not in used]
        content = self.spec.contents.get(field, "")
        takes_any = not read and content.startswith("date")  # few other columns hold dates
        similar = [
            number
            for number in self._latest(self.header)
            if content and number not in {*used, *named}
            if resembles(self.header[number], self.spec.headers[field])
            or (takes_any and fits([(x, {}) for x in self._cells(field, number).values()], "date"))
        ]
        own = self._cells(field, read)
        filled = [n for n in named if self._cells(field, n)]
        fitting = [n for n in (*filled, *similar) if self._cells(field, n) and self._fits(field, n)]
        if not self.rows:
            return named if self.has_twin(read, named) else []
        if own and read in fitting:
            rivals = [n for n in fitting if self._cells(field, n) != own]
            is_second = content == "address" and named[:1] != [read] and named[0] not in filled
            return [read, *rivals] if rivals or is_second else []
        return list(dict.fromkeys([*fitting, *filled]))

    def has_twin(self, number: int, others: Collection[int]) -> bool:
        """Return whether another column has the same header, so that nothing suggests either."""
        alike = {x for x in others if number and self._spelling(x) == self._spelling(number)}
        return bool(alike - {number})

    def _spelling(self, number: int) -> tuple[str, date | None, str]:
        cell = self.header[number]
        return self.names[number], end_of_period(cell), "".join(filter(str.isdigit, cell))

    def _named(self, words: Sequence[str]) -> list[int]:
        """Order by header, then the latest period, then `Telefon 1` before `Telefon 2`.

        In a list of replacements, which also has `Nytt målernr`, the other new columns come last.
        """
        key_words = [word for key in self.spec.required[:1] for word in self.spec.headers[key]]
        has_new_key = any(
            name.startswith(_NEW) and resembles(name, key_words) and self._has_digits(number)
            for number, name in self.names.items()
        )

        def rank(number: int) -> tuple[object, ...]:
            name, end, digits = self._spelling(number)
            age = (date.max - end).days if end else 0
            return has_new_key and name.startswith(_NEW), words.index(name), age, digits

        return sorted((number for number, name in self.names.items() if name in words), key=rank)

    def _latest(self, numbers: Collection[int]) -> list[int]:
        """Leave out the columns that are earlier periods of another."""
        dated = [self.header[n] for n in numbers if end_of_period(self.header[n])]
        return [n for n in numbers if not any(is_earlier(self.header[n], x) for x in dated)]

    def _cells(self, field: str, number: int) -> dict[int, str]:
        """Return a column's values by their position in the sample."""
        cells = enumerate(row.get(number, "") for row in self.rows)
        return {at: cell for at, cell in cells if has_value(cell, self.spec.contents.get(field))}

    def _is_vague(self, field: str, number: int) -> bool:
        cells = self._cells(field, number).values()
        return self.names[number] in _VAGUE and not any(map(has_typical_street, cells))

    def _has_digits(self, number: int) -> bool:
        cells = "".join(row.get(number, "") for row in self.rows)
        return not self.rows or any(map(str.isdecimal, cells))

    def _words(self, field: str, number: int) -> set[str]:
        return {folded(cell) or cell for cell in self._cells(field, number).values()}

    def _has_both_statuses(self, field: str, number: int) -> bool:
        known = self._words(field, number).intersection(self.spec.words.get(field, ())) - _CODES
        return len(set(map(is_active, known))) == 2

    def _fits(self, field: str, number: int) -> bool:
        if known := self.spec.words.get(field):
            words = self._words(field, number)
            return words.issubset(known) and not words <= _CODES
        cells, content = self._cells(field, number), self.spec.contents.get(field)
        return not content or fits([(x, self._row(at)) for at, x in cells.items()], content)

    def _row(self, at: int) -> dict[str, str]:
        cells = ((x, self.rows[at].get(named[0])) for x, named in self.named.items() if named)
        return {field: cell for field, cell in cells if cell}
