"""Parse the numbers of an import file, whose decimal mark only the whole column can show."""

from __future__ import annotations

import re
from collections.abc import Iterable

from services.chassis.messages.tables import DecimalMark
from services.chassis.norway.numbers import AmbiguousNumber, parse_number

_AMBIGUOUS = re.compile(r"[1-9]\d{0,2}([.,])\d{3}")
_DECIMAL = re.compile(r"\d{1,12}(?:[.,]\d{3}){0,4}([.,])\d{1,20}")
_GROUPED = re.compile(r"[1-9]\d{0,2}(?=([.,]))(?:(?:\.\d{3}){2,4}|(?:,\d{3}){2,4})")
_NOISE = re.compile(r"\s|(?:m[3³]|kbm)$", re.IGNORECASE)
_OTHER_MARK = {".": ",", ",": "."}


class NumericCell(str):
    """A workbook's numeric cell, whose point is always a decimal mark."""

    __slots__ = ()


def decimal_mark(cells: Iterable[str]) -> DecimalMark:
    """Return the decimal mark that the text cells clearly use; empty if none does, or both do."""
    marks = set()
    for cell in cells:
        if cell.isdecimal() or isinstance(cell, NumericCell):
            continue
        digits = _NOISE.sub("", cell)
        if found := _GROUPED.fullmatch(digits):
            marks.add(_OTHER_MARK[found[1]])
        elif (found := _DECIMAL.fullmatch(digits)) and not _AMBIGUOUS.fullmatch(digits):
            marks.add(found[1])
    return "." if marks == {"."} else "," if marks == {","} else ""


def unambiguous(cell: str) -> str:
    """Return a cell as text that `read_number` reads the same with any decimal mark."""
    return f"{cell}0" if isinstance(cell, NumericCell) and _AMBIGUOUS.fullmatch(cell) else cell


def read_number(cell: str, mark: str) -> float:
    """Parse a number of cubic metres. Raises AmbiguousNumber, or ValueError for other text."""
    digits = _NOISE.sub("", cell)
    if found := _AMBIGUOUS.fullmatch(digits):
        if not mark:
            raise AmbiguousNumber("the mark may separate thousands or decimals")
        return float(digits.replace(found[1], "." if found[1] == mark else ""))
    if found := _GROUPED.fullmatch(digits):
        return float(digits.replace(found[1], ""))
    return float(digits if digits.isdecimal() else parse_number(digits))
