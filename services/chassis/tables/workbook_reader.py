"""The child process of `workbook.py`: a workbook on standard input, JSON lines on standard output.

Each sheet is a line with its name, then a line `[row number, cell, ...]` for each non-empty row.
On failure, the last line on standard error is the reason. Of the portal, this imports only the
sandbox, so that it starts quickly.
"""

from __future__ import annotations

import codecs
import io
import json
import sys
import zipfile
from collections.abc import Iterator
from contextlib import suppress
from itertools import chain

from python_calamine import (
    CalamineError,
    CalamineWorkbook,
    PasswordError,
    SheetTypeEnum,
    SheetVisibleEnum,
)

from services.chassis.confinement import confine, finish_lazy_imports

CPU_SECONDS = 25
MAX_MEMORY = 1024 * 2**20
MAX_UNPACKED = 256 * 2**20
MAX_OUTPUT = 128 * 2**20


def _lines(content: bytes) -> Iterator[str]:
    book = CalamineWorkbook.from_filelike(io.BytesIO(content))
    for sheet in book.sheets_metadata:
        if sheet.visible != SheetVisibleEnum.Visible or sheet.typ != SheetTypeEnum.WorkSheet:
            continue
        yield json.dumps(sheet.name)
        rows = book.get_sheet_by_name(sheet.name).to_python(skip_empty_area=False)
        for number, column, text in _zero_padded(content, sheet.name):
            rows[number - 1][column - 1] = text
        for number, row in enumerate(rows, start=1):
            if any(cell != "" for cell in row):
                yield json.dumps([number, *map(_value, row)])


def _value(cell: object) -> str | float:
    """Return a fraction as a number. Anything else is text, with dates in ISO 8601."""
    if isinstance(cell, float):
        return f"{cell:.15g}" if cell.is_integer() else cell
    return str(cell)


def _zero_padded(content: bytes, sheet: str) -> Iterator[tuple[int, int, str]]:
    """Yield the row, column and shown text of each number with a format such as `00000000`.

    calamine reads no formats, and openpyxl is slow, so it reads only a workbook that has one.
    """
    with suppress(zipfile.BadZipFile, KeyError):
        if b'formatCode="000' not in zipfile.ZipFile(io.BytesIO(content)).read("xl/styles.xml"):
            return
        from openpyxl import load_workbook

        rows = load_workbook(io.BytesIO(content), read_only=True, data_only=True)[sheet].iter_rows()
        for cell in chain.from_iterable(rows):
            if isinstance(cell.value, int) and not cell.number_format.strip("0"):
                yield cell.row, cell.column, str(cell.value).zfill(len(cell.number_format))


def _unpacked_size(content: bytes) -> int:
    if not content.startswith(b"PK"):
        return len(content)
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return sum(part.file_size for part in archive.infolist())


def _preload() -> None:
    """Import what the sandboxed process could not load."""
    sys.modules["numpy"] = None  # type: ignore[assignment]  # openpyxl would start its threads
    import openpyxl  # noqa: F401 - `_zero_padded` uses it

    codecs.lookup("cp437")  # for old ZIP file names
    finish_lazy_imports()


def main() -> str | None:
    """Convert the workbook; return the reason if that fails."""
    _preload()
    confine(CPU_SECONDS, MAX_MEMORY)
    content, written = sys.stdin.buffer.read(), 0
    if _unpacked_size(content) > MAX_UNPACKED:
        return "too_large"
    try:
        for line in _lines(content):
            written += sys.stdout.write(f"{line}\n")
            if written > MAX_OUTPUT:
                return "too_large"
    except PasswordError:
        return "password"
    except CalamineError as error:
        return "too_large" if "Cell limit exceeded" in str(error) else "workbook"
    except MemoryError:
        return "too_large"
    return None


if __name__ == "__main__":
    sys.exit(main())
