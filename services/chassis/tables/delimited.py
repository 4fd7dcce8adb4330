"""Split CSV text into rows."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Iterator

from services.chassis.tables.errors import NoTable

SEPARATORS = ";\t,|"
_DECLARED = re.compile(r'"?sep=([^\r\n"])"?[;,\t]{0,200}(?:\r\n|\r|\n)', re.IGNORECASE)
"""Excel's first line `sep=;`."""


def declared_separator(text: str) -> str:
    """Return the separator that the first line declares, or an empty string."""
    found = _DECLARED.match(text)
    return found[1] if found else ""


def csv_rows(text: str, separator: str, *, check: bool = True) -> Iterator[tuple[int, list[str]]]:
    """Yield each row with its number.

    With `check`, raises NoTable for an unclosed quote, which would swallow the following rows.
    """
    source: list[str] = []

    def lines() -> Iterator[str]:
        for line in io.StringIO(text, newline=""):
            source.append(line)
            yield line
        source.append("")  # only reached within a row if a quote is still open

    number, skipped = 0, 1 if declared_separator(text) else 0
    try:
        for cells in csv.reader(lines(), delimiter=separator):
            if check and len(source) > 1:
                list(csv.reader(source, delimiter=separator, strict=True))
                if all(line.count(separator) == len(cells) - 1 > 1 for line in source):
                    raise NoTable("quotes", line=number + 1)  # two stray quotes joined whole rows
            source.clear()
            number += 1
            if number > skipped:
                yield number, cells
    except csv.Error:
        if check:
            raise NoTable("quotes", line=number + 1) from None
