"""Judge from a sample of rows whether a column holds a field. Single cells are validated later."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from itertools import islice

from services.chassis import clock
from services.chassis.messages.tables import ACTIVE, ColumnContent
from services.chassis.norway.cadastral_cells import KOMMUNENR, read_part, read_whole
from services.chassis.norway.places import looks_like_address, parse_street, with_house
from services.chassis.tables.dates import is_stand_in, read_date, read_serial
from services.chassis.tables.errors import NoTable
from services.chassis.tables.headers import folded
from services.chassis.tables.numbers import read_number

EMPTY = frozenset({"", "NULL", "null", "(null)", "\\N", "#N/A", "#I/T", "N/A", "n/a"})
"""What databases and spreadsheets export for a cell without a value."""
SAMPLED_ROWS, SAMPLED_VALUES, LONGEST_CELL = 20_000, 30, 300
Check = Callable[[str, Mapping[str, str]], object]
"""Takes a cell, and the cells that the row's headers suggest for the other fields."""
_NUMERIC_DATE = re.compile(r"\d{1,4}[-./]\d{1,2}[-./]\d{1,4}")


def sample_rows(rows: Iterable[tuple[int, list[str]]]) -> list[list[str]]:
    """Return the rows that have each column's first distinct values, up to a malformed row."""
    seen, sample = defaultdict[int, set[str]](set), []
    with suppress(NoTable):
        for _, cells in islice(rows, SAMPLED_ROWS):
            new = [
                (at, cell)
                for at, cell in enumerate(cells)
                if len(seen[at]) < SAMPLED_VALUES and cell not in seen[at]
            ]
            for at, cell in new:
                seen[at].add(cell)
            if new:
                sample.append([cell[:LONGEST_CELL] for cell in cells])
    return sample


def has_value(cell: str, content: ColumnContent | None) -> bool:
    """Return whether a cell says anything about its column, unlike a 0 or a stand-in date."""
    is_no_date = content in ("date", "date_or_yes") and is_stand_in(cell)
    return cell not in EMPTY and not is_no_date and bool(content is None or cell.strip("0.,-– "))


def is_active(status: str) -> bool:
    """Return whether a row is current by its status cell, which may be empty."""
    return (folded(status) or status) in ("", *ACTIVE)


def _digits(cell: str) -> int:
    return sum(map(str.isdecimal, cell))


def _is_date(cell: str) -> object:
    return _NUMERIC_DATE.match(cell) or read_date(cell) or read_serial(cell)


def _is_reading(cell: str) -> bool:
    try:
        read_number(cell, ",")
    except ValueError:
        return False
    return True


def _is_address(cell: str, row: Mapping[str, str]) -> bool:
    has_house = "house" in row and not _digits(cell)
    return "@" not in cell and looks_like_address(f"{cell} 1" if has_house else cell)


def _is_house(cell: str, row: Mapping[str, str]) -> object:
    is_number = cell[0].isdecimal() and parse_street(f"gate {cell}").number is not None
    return is_number and with_house(row.get("address", ""), cell)


def _is_removal(cell: str) -> object:
    is_ahead = (day := read_date(cell)) and day > clock.today()  # such as the end of a seal
    return not is_ahead and (_is_date(cell) or (folded(cell) or cell) in ACTIVE)


CHECKS: dict[ColumnContent, Check] = {
    "serial_number": lambda cell, _: _digits(cell) and not _NUMERIC_DATE.fullmatch(cell),
    "address": _is_address,
    "house": _is_house,
    "letter": lambda cell, _: len(cell) == 1 and cell.isalpha(),
    "flat": lambda cell, _: _digits(cell) or (len(cell) == 1 and cell.upper() not in "JN"),
    "kommunenr": lambda cell, _: KOMMUNENR.fullmatch(cell),
    "plot": lambda cell, row: read_whole(cell) or (read_part(cell) and "bnr" in row),
    "integer": lambda cell, _: read_part(cell),
    "reading": lambda cell, _: _is_reading(cell),
    "date": lambda cell, _: _is_date(cell),
    "date_or_yes": lambda cell, _: _is_removal(cell),
    "orgnr": lambda cell, _: _digits(cell) in (8, 9, 10),
    "email": lambda cell, _: "@" in cell,
    "phone": lambda cell, _: _digits(cell) >= len("02345"),
}


def fits(cells: Sequence[tuple[str, Mapping[str, str]]], content: ColumnContent) -> bool:
    """Return whether at least half of the distinct cells look like the content in all rows."""
    unlike = {cell for cell, row in cells if not CHECKS[content](cell, row)}
    return 2 * len(unlike) <= len(dict(cells))
