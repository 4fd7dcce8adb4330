"""Find the table in a file: its sheet or separator, and its header row."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, field
from itertools import chain, islice

from services.chassis.messages.tables import ColumnSpec, TableEncoding, TableOptions
from services.chassis.tables.delimited import SEPARATORS, csv_rows, declared_separator
from services.chassis.tables.encoding import decode
from services.chassis.tables.errors import NoTable
from services.chassis.tables.headers import folded
from services.chassis.tables.numbers import NumericCell
from services.chassis.tables.workbook import SIGNATURES, read_sheets, sheet_rows
from services.chassis.text import clean_text

Row = tuple[int, list[str]]
"""A table row: its line number and its cells."""
SEARCHED_ROWS = 30
SEARCHED_CHARACTERS = 200_000
MIN_WIDTH = 4
"""Every import has at least this many columns."""
DETECT = TableOptions()
_IDENTIFIER_AS_FLOAT = re.compile(r"(\d{8,11})[.,]00?")
_NOT_A_LABEL = re.compile(r"[\d@]")


@dataclass(frozen=True)
class Table:
    """A header and the non-empty rows below it, with normalised cells."""

    header_line: int
    header: list[str]
    rows: Iterator[Row]
    """The data rows; iteration raises NoTable on reaching a malformed row."""
    read_again: Callable[[], Iterator[Row]]
    """Returns the data rows from the start, to judge the whole file before any is used."""
    encoding: TableEncoding | None = None
    sheet: str = ""
    sheets: list[str] = field(default_factory=list)
    may_be_cut: bool = False
    """Whether the text ends in the middle of a row, as after an interrupted transfer."""

    def __iter__(self) -> Iterator[list[str]]:
        """Yield the header, then the cells of each row."""
        return chain([self.header], (cells for _, cells in self.rows))


def read_rows(
    content: bytes, spec: ColumnSpec | None = None, options: TableOptions = DETECT
) -> Table:
    """Open a CSV file or a workbook as a table. Raises NoTable.

    The header is the row that matches most headers in `spec` or, failing that, has most labels.
    """
    known = {word for words in spec.headers.values() for word in words} if spec else set()
    if content.startswith(SIGNATURES):
        return _workbook(content, known, options)
    text, encoding = decode(content, options.encoding)
    separator = declared_separator(text) or _separator(text[:SEARCHED_CHARACTERS], known)

    def split() -> tuple[Row, Iterator[Row]]:
        return _split(csv_rows(text, separator), known, options.header_line)

    (line, header), rows = split()
    last = text[max(text.rfind("\n"), text.rfind("\r")) + 1 :]
    is_short = any(1 < len(x) < len(header) for _, x in csv_rows(last, separator, check=False))
    whole = [len(x) >= len(header) for _, x in _first(split()[1])] if is_short else []
    return Table(
        line,
        header,
        _of_width(len(header), rows),
        lambda: split()[1],
        encoding,
        may_be_cut=is_short and any(whole) and all(whole[:-1]),
    )


def _workbook(content: bytes, known: Collection[str], options: TableOptions) -> Table:
    sheets = read_sheets(content)
    if not sheets:
        raise NoTable("empty")
    if options.sheet and options.sheet not in sheets:
        raise NoTable("sheet", sheets=list(sheets))
    name = options.sheet or max(
        sheets, key=lambda each: _best_score(_first(sheet_rows(sheets[each])), known)
    )

    def split() -> tuple[Row, Iterator[Row]]:
        return _split(sheet_rows(sheets[name]), known, options.header_line)

    (line, header), rows = split()
    return Table(line, header, rows, lambda: split()[1], sheet=name, sheets=list(sheets))


def _separator(text: str, known: Collection[str]) -> str:
    def fit(separator: str) -> tuple[int, int, int]:
        rows = _first(csv_rows(text, separator, check=False))
        widths = [len(cells) for _, cells in rows]
        wide, split = sum(each >= MIN_WIDTH for each in widths), sum(each > 1 for each in widths)
        return _best_score(rows, known)[0], wide, split

    return max(SEPARATORS, key=fit)


def _split(
    source: Iterable[Row], known: Collection[str], header_line: int | None
) -> tuple[Row, Iterator[Row]]:
    """Return the header and the rows below it. Printed reports repeat the header on each page."""
    rows = (row for row in _cleaned(source) if row[0] >= (header_line or 1))
    first = list(islice(rows, 1 if header_line else SEARCHED_ROWS))
    if not first:
        raise NoTable("empty")
    line, header = max(first, key=lambda row: _score(row[1], known))
    return (line, header), (row for row in chain(first, rows) if row[0] > line and row[1] != header)


def _first(rows: Iterable[Row]) -> list[Row]:
    return list(islice(_cleaned(rows), SEARCHED_ROWS))


def _best_score(rows: Iterable[Row], known: Collection[str]) -> tuple[int, int]:
    return max((_score(cells, known) for _, cells in rows), default=(0, 0))


def _score(cells: list[str], known: Collection[str]) -> tuple[int, int]:
    """Count the known headers, and the cells that look like a label and not like a value."""
    labels = [cell for cell in cells if folded(cell) and not _NOT_A_LABEL.search(cell)]
    return len({folded(cell) for cell in cells}.intersection(known)), len(labels)


def _cleaned(rows: Iterable[Row]) -> Iterator[Row]:
    for line, written in rows:
        cells = [
            x if not x or isinstance(x, NumericCell) else _unwrapped(clean_text(x)) for x in written
        ]
        if any(cells):
            yield line, cells


def _unwrapped(cell: str) -> str:
    """Remove what exports add to identifiers: `="007"`, `'+47` and the decimal in `311153056.0`."""
    if found := _IDENTIFIER_AS_FLOAT.fullmatch(cell):
        return found[1]
    if cell.startswith('="') and cell.endswith('"'):
        return cell[2:-1]
    return cell[1:] if cell.startswith(("'+", "'-", "'=", "'@")) else cell


def _of_width(width: int, rows: Iterable[Row]) -> Iterator[Row]:
    """Raise NoTable for a row that is too wide, a sign of an unquoted separator."""
    for line, cells in rows:
        if any(cells[width:]):
            raise NoTable("cells", line=line)
        yield line, cells
