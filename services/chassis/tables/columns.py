"""Match the columns of a table to the fields of an import."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from services.chassis.messages.tables import ColumnSpec
from services.chassis.tables.dates import find_month_first, read_date
from services.chassis.tables.errors import NoTable

EMPTY = frozenset({"", "NULL", "null", "(null)", "\\N", "#N/A", "#I/T", "N/A", "n/a"})
"""What databases and spreadsheets export for a cell without a value."""
_PERIOD = re.compile(r"\d[\d./-]*\d")
_FOLD = str.maketrans({"ø": "o", "å": "a", "æ": "ae"})


@dataclass(frozen=True)
class Columns:
    """The mapping from import fields to column numbers, counted from 1."""

    mapping: dict[str, int]
    fallbacks: dict[str, int]
    by_year: list[str]
    """Fields whose fallback is an earlier year. The first decides the year for them all."""
    missing: list[str]
    """Required fields without a column."""
    ambiguous: list[str]
    """Fields for which two columns have the same header; `mapping` has the first."""
    invalid: list[str]
    """Fields of the user's mapping that are unknown, share a column or are outside the table."""

    def check(self) -> None:
        """Raise NoTable if any column is invalid, missing or ambiguous."""
        if self.invalid:
            raise NoTable("mapping", fields=self.invalid)
        if self.missing:
            raise NoTable("columns", missing=self.missing)
        if self.ambiguous:
            raise NoTable("ambiguous", fields=self.ambiguous)

    def check_dates(self, rows: Iterable[tuple[int, Sequence[str]]], *fields: str) -> None:
        """Raise NoTable if the file's dates in these fields have the month first."""
        columns = [
            x[field] - 1 for x in (self.mapping, self.fallbacks) for field in fields if field in x
        ]
        dates = ((line, row[at]) for line, row in rows for at in columns if at < len(row))
        if columns and (found := find_month_first(dates)):
            raise NoTable("month_first", line=found[0], value=found[1])

    def values(self, row: Sequence[str]) -> dict[str, str]:
        """Return the row's non-empty cells by field."""
        own = _cells(row, self.mapping)
        if not self.fallbacks:
            return own
        is_earlier = self._is_from_earlier_year(own)
        others = {x: n for x, n in self.fallbacks.items() if is_earlier or x not in self.by_year}
        return _cells(row, others) | {
            x: own[x] for x in own if not (is_earlier and x in self.by_year)
        }

    def dated_values(self, row: Sequence[str], header: Sequence[str], field: str) -> dict[str, str]:
        """Return `values`, without the date in `field` if a value is from a year before it."""
        values = self.values(row)
        if field in self.by_year or not self.by_year or self.by_year[0] not in values:
            return values
        day, column = read_date(values.get(field, "")), header[self.fallbacks[self.by_year[0]] - 1]
        is_later = day and (date.max - day).days < _age(column)
        if is_later and self._is_from_earlier_year(_cells(row, self.mapping)):
            del values[field]
        return values

    def _is_from_earlier_year(self, own: Mapping[str, str]) -> bool:
        return bool(self.by_year) and not own.get(self.by_year[0], "").strip("-–0.,")


def _cells(row: Sequence[str], columns: Mapping[str, int]) -> dict[str, str]:
    return {x: row[n - 1] for x, n in columns.items() if n <= len(row) and row[n - 1] not in EMPTY}


def match_columns(header: Sequence[str], spec: ColumnSpec, chosen: Mapping[str, int]) -> Columns:
    """Map each field to the column that the user chose, or else to the best-matching header."""
    uses = Counter(chosen.values())
    invalid = [
        field
        for field, number in chosen.items()
        if field not in spec.headers or number > len(header) or (number and uses[number] > 1)
    ]
    mapping, fallbacks, by_year, ambiguous = {}, {}, [], []
    for field, words in spec.headers.items():
        ranked = [each for each in _candidates(header, words) if each[-1] not in uses]
        if field in chosen:
            number = chosen[field] if chosen[field] <= len(header) else 0
        else:
            *rank, number = ranked.pop(0) if ranked else (0,)
            if ranked and list(ranked[0][:-1]) == rank:
                ambiguous.append(field)
        if number:
            mapping[field] = number
        is_series = number and ranked and _is_earlier(header[ranked[0][-1] - 1], header[number - 1])
        if is_series:
            by_year.append(field)
        if is_series or (number and ranked and field in spec.with_fallback):
            fallbacks[field] = ranked[0][-1]
    missing = [field for field in spec.required if field not in mapping]
    return Columns(mapping, fallbacks, by_year, missing, ambiguous, invalid)


def _candidates(header: Sequence[str], words: Sequence[str]) -> list[tuple[int, int, str, int]]:
    """Return (header rank, age, digits in the header, column number) for each match, sorted.

    The age makes "Stand 2026" precede "Stand 2025", and the digits "Telefon 1" precede "Telefon 2".
    """
    return sorted(
        (words.index(word), _age(cell), "".join(filter(str.isdigit, cell)), number)
        for number, cell in enumerate(header, start=1)
        if (word := folded(cell)) in words
    )


def _age(header: str) -> int:
    """Return the days from the date or year in a header to the end of time; 0 if it has none."""
    period = _PERIOD.search(header)
    if period is None:
        return 0
    year = re.findall(r"\d+", period[0])[-1]
    day = read_date(period[0]) or read_date(f"31.12.{year}")
    return (date.max - day).days if day else 0


def _is_earlier(header: str, than: str) -> bool:
    return folded(header) == folded(than) and _age(header) > _age(than) > 0


def word_of(words: Mapping[str, Sequence[str]], written: str) -> str:
    """Return the key in `words` that lists the text as a spelling, or an empty string.

    The text is first reduced to lower-case letters with `folded`.
    """
    plain = folded(written)
    return next((name for name, known in words.items() if plain in known), "")


def folded(text: str) -> str:
    """Reduce text to lower-case letters, folding æ, ø, å: `Gårdsnummer` -> `gardsnummer`."""
    plain = unicodedata.normalize("NFKC", text).casefold().translate(_FOLD)
    return "".join(letter for letter in plain if letter.isalpha())
