"""Workbook output, in which a spreadsheet does not turn long or zero-padded text into numbers."""

from __future__ import annotations

import io
from collections.abc import Iterable, Sequence
from datetime import date

from openpyxl import Workbook
from openpyxl.cell import WriteOnlyCell
from openpyxl.cell.cell import ILLEGAL_CHARACTERS_RE
from openpyxl.utils import get_column_letter

MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
COLUMN_WIDTH = 20
Cell = str | float | date | None


def workbook(header: Sequence[str], rows: Iterable[Sequence[Cell]]) -> bytes:
    """Return an .xlsx file with one sheet. Text is never a formula."""
    book = Workbook(write_only=True)
    sheet = book.create_sheet()
    sheet.freeze_panes = "A2"
    for number in range(1, len(header) + 1):
        sheet.column_dimensions[get_column_letter(number)].width = COLUMN_WIDTH

    def as_cell(value: Cell) -> object:
        if not isinstance(value, str):
            return value
        cell = WriteOnlyCell(sheet, ILLEGAL_CHARACTERS_RE.sub("", value))
        cell.data_type = "s"
        return cell

    sheet.append(header)
    for row in rows:
        sheet.append([None if each == "" else as_cell(each) for each in row])
    book.save(file := io.BytesIO())
    return file.getvalue()
