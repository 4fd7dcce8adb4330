"""Column specifications and reading options for imports from CSV files and workbooks."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages.texts import OneLine
from services.chassis.messages.wire import Message

TableEncoding = Literal["utf-8", "utf-16", "cp1252", "cp850", "mac_roman"]
DecimalMark = Literal["", ".", ","]
"""Empty if a file does not show which it uses."""
ColumnMapping = Annotated[
    dict[Annotated[str, Field(max_length=40), OneLine], Annotated[int, Field(ge=0)]],
    Field(max_length=50),
]
"""Field name to column number, counted from 1. 0 means that no column is read for the field."""
ColumnContent = Literal[
    "serial_number", "address", "house", "letter", "flat", "kommunenr", "plot", "integer",
    "reading", "date", "date_or_yes", "orgnr", "email", "phone",
]  # fmt: skip
"""What the cells of a column look like."""
ACTIVE = (
    *("aktiv", "active", "ibruk", "idrift", "inuse", "montert", "installert", "godkjent"),
    *("ja", "j", "yes", "y", "x", "true", "sann", "1", "ok"),
)
"""The values of a status column, spelled like headers, for which a row is imported."""
STATUSES = [
    *ACTIVE,
    *("nedtatt", "demontert", "fjernet", "utgatt", "byttet", "kassert", "opphort", "avsluttet"),
    *("inaktiv", "ikkeaktiv", "ikkeibruk", "passiv", "lager", "palager", "inactive", "removed"),
    *("deaktivert", "slettet", "nei", "n", "no", "false", "usann", "0"),
]
"""The values by which a status column is recognised."""


class ColumnSpec(Message):
    """The fields of an import, and the headers by which their columns are recognised."""

    headers: dict[str, list[str]]
    """Accepted headers by field, best match first; lower-case letters, with æ, ø, å as ae, o, a."""
    required: list[str]
    with_fallback: list[str] = []
    """Fields whose second-best column is read where the best one is empty."""
    contents: dict[str, ColumnContent] = {}
    """What most cells must look like, by field. Other fields take any text."""
    words: dict[str, list[str]] = {}
    """Values, spelled like the headers, that a status column may have without a question."""


class TableOptions(Message):
    """User overrides for the detected sheet, header row, encoding and column mapping."""

    sheet: Annotated[str, Field(max_length=100), OneLine] = ""
    header_line: int | None = Field(default=None, ge=1, le=1000)
    encoding: TableEncoding | None = None
    mapping: ColumnMapping = {}
