"""The request body and query parameters that the import routes share."""

from __future__ import annotations

from typing import Annotated

from fastapi import Depends, Query
from pydantic import StringConstraints

from services.chassis.messages.tables import TableEncoding, TableOptions

XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
TABLE_FILE = {
    "requestBody": {
        "required": True,
        "description": "A CSV file or a workbook. Encoding, separator, sheet, header row and "
        "columns are detected, and reported as `layout` in the response or in a problem's facts",
        "content": {
            media_type: {"schema": {"type": "string", "format": "binary"}}
            for media_type in ("text/csv", XLSX)
        },
    }
}
_Column = Annotated[str, StringConstraints(pattern="^[a-z_]{1,40}:[0-9]{1,5}$")]


def _options(
    sheet: Annotated[str, Query(max_length=100)] = "",
    header_line: Annotated[int | None, Query(ge=1, le=1000)] = None,
    encoding: TableEncoding | None = None,
    column: Annotated[
        list[_Column] | None,
        Query(
            max_length=50,
            description="Read a field from another column: `name:3` for the third, `name:0` for "
            "none. Repeat for each field",
        ),
    ] = None,
) -> TableOptions:
    pairs = (each.split(":") for each in column or [])
    mapping = {field: int(number) for field, number in pairs}
    return TableOptions(sheet=sheet, header_line=header_line, encoding=encoding, mapping=mapping)


Options = Annotated[TableOptions, Depends(_options)]
