"""Excel workbooks for import tests."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from typing import Any

from openpyxl import Workbook


def workbook(
    sheets: Mapping[str, Sequence[Sequence[Any]]], hidden: str = "", far_cell: str = ""
) -> bytes:
    """Return an .xlsx file; `far_cell` is a further cell to fill in, such as `XFD1048576`."""
    book, saved = Workbook(), io.BytesIO()
    book.remove(book.worksheets[0])
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        sheet.sheet_state = "hidden" if name == hidden else "visible"
        for row in rows:
            sheet.append(list(row))
        if far_cell:
            sheet[far_cell] = "x"
    book.active = len(sheets) - 1
    book.save(saved)
    return saved.getvalue()
