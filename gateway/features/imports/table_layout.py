"""Describes how an import file is parsed, and adds field labels to import errors."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import islice
from typing import Any

from anyio import to_thread
from pydantic import BaseModel

from gateway.platform.texts import texts
from services.chassis.i18n import Language
from services.chassis.messages.tables import ColumnSpec, TableEncoding, TableOptions
from services.chassis.norway import holds_national_id
from services.chassis.tables import NoTable, Table, match_columns, read_rows

EXAMPLE_ROWS = 20
LONGEST_SHOWN = 40
MAX_COLUMNS_SHOWN = 200


class TableColumn(BaseModel):
    """A column of the file, counted from 1, with its first value as an example."""

    number: int
    header: str
    example: str


class TableLayout(BaseModel):
    """The sheet, encoding, header row and column mapping with which an import file is parsed."""

    sheets: list[str]
    sheet: str
    encoding: TableEncoding | None
    header_line: int
    columns: list[TableColumn]
    mapping: dict[str, int]
    """Every field of the import with its column number; 0 if it has none."""
    fallbacks: dict[str, int]
    """The column that is read where a field's own column is empty."""
    required: list[str]


def layout_of(
    table: Table, first_rows: list[list[str]], spec: ColumnSpec, chosen: Mapping[str, int]
) -> TableLayout:
    """Describe the table's columns and the field that each is read as."""
    columns = match_columns(table.header, spec, chosen)
    examples = [
        next((row[at] for row in first_rows if at < len(row) and row[at]), "")
        for at in range(min(len(table.header), MAX_COLUMNS_SHOWN))
    ]
    return TableLayout(
        sheets=table.sheets,
        sheet=table.sheet,
        encoding=table.encoding,
        header_line=table.header_line,
        columns=[
            TableColumn(number=at + 1, header=_shown(table.header[at]), example=_shown(example))
            for at, example in enumerate(examples)
            if example or table.header[at]
        ],
        mapping={field: columns.mapping.get(field, 0) for field in spec.headers},
        fallbacks=columns.fallbacks,
        required=spec.required,
    )


def _shown(cell: str) -> str:
    if holds_national_id(cell):
        return "…"
    return cell if len(cell) <= LONGEST_SHOWN else f"{cell[:LONGEST_SHOWN]}…"


async def read_layout(
    content: bytes, spec: ColumnSpec, options: TableOptions
) -> TableLayout | None:
    """Return the layout of a file, or None if it cannot be read."""

    def read() -> TableLayout:
        table = read_rows(content, spec, options)
        _header, *rows = islice(table, 1 + EXAMPLE_ROWS)
        return layout_of(table, rows, spec, options.mapping)

    try:
        return await to_thread.run_sync(read)
    except NoTable:
        return None


def explained_facts(
    facts: Mapping[str, Any], layout: TableLayout | None, labels: str, language: Language
) -> dict[str, Any]:
    """Return an import error's facts with the file layout and translated field `names` added.

    `labels` is the prefix of the fields' translation keys.
    """
    explained = dict(facts)
    if fields := facts.get("missing") or facts.get("fields"):
        explained["names"] = [
            texts().text(labels + field, language) if texts().has(labels + field) else field
            for field in fields
        ]
    if layout:
        explained["layout"] = layout.model_dump()
    return explained
