"""Requests that import cases from a legacy system (administrators only)."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.cases.contract.types.legacy_cases import (
    LegacyColumn,
    LegacyFault,
    LegacyImport,
    LegacyRemark,
    LegacyRow,
    LegacyRows,
    StagedRows,
)
from services.chassis.messages import (
    SAME_VALUES,
    Command,
    Lines,
    MovingList,
    Nothing,
    OneLine,
    Query,
    staff,
)
from services.chassis.messages.tables import ColumnMapping, ColumnSpec

Cell = Annotated[str, Field(max_length=10_000)]
Written = Annotated[str, Field(min_length=1, max_length=200)]
Number = Annotated[str, Field(min_length=1, max_length=60)]


class StageLegacyCases(Command[StagedRows]):
    """Stage rows of an import file for review, without creating cases. Raises UnreadableLegacyFile.

    A row replaces an earlier row with the same case number. If both come from the same `upload`,
    the number is flagged as a duplicate instead.
    """

    access = staff("administrator")
    already_done = "The reply counts the new, changed and unchanged rows."

    upload: str = Field(max_length=64)
    columns: list[Annotated[str, Field(max_length=200)]] = Field(max_length=100)
    """The file's header row, verbatim."""
    rows: list[list[Cell]] = Field(max_length=1000)
    first_line: int = Field(ge=1)
    lines: list[Annotated[int, Field(ge=1, lt=2**31)]] = Field(default=[], max_length=1000)
    """The line number of each row, if they do not simply follow `first_line`."""
    mapping: ColumnMapping = {}
    """Column numbers (from 1, or 0 for none) by field. Other fields are matched by header."""


class GetLegacyColumns(Query[ColumnSpec]):
    """List the fields of a legacy import file and the headers by which they are recognised."""

    access = staff("administrator")


class GetLegacyImport(Query[LegacyImport]):
    """Return the progress of the legacy import and a summary of its problems."""

    access = staff("administrator")


class ListLegacyRows(MovingList, Query[LegacyRows]):
    """List staged import rows, optionally only those with a given problem."""

    access = staff("administrator")

    problem: LegacyFault | LegacyRemark | None = None
    column: LegacyColumn | None = None
    q: Annotated[str, Field(max_length=60), OneLine] = ""
    """Case number prefix to search for."""
    shown_text: bool = False
    """Whether to list only the rows with a `shown_text`."""
    cursor: str = Field(default="", max_length=200)
    limit: int = Field(default=25, ge=1, le=100)


class MendLegacyRow(Command[LegacyRow]):
    """Correct cells of a staged import row; other cells are unchanged. Raises LegacyRowNotFound.

    The correction survives a new upload of the file, unless the file's own value has changed.
    """

    access = staff("administrator")
    already_done = SAME_VALUES

    number: Number
    cells: dict[LegacyColumn, Annotated[Cell, Lines]]


class ExplainLegacyWord(Command[Nothing]):
    """Map a value from the legacy system to a case type or status.

    The mapping applies to all rows, including those of later files.
    """

    access = staff("administrator")
    already_done = SAME_VALUES

    column: Literal["type", "status"]
    written: Written
    means: Written


class BringOverLegacyCases(Command[LegacyImport]):
    """Start (`go`) or pause the background job that creates cases from valid staged rows."""

    access = staff("administrator")
    already_done = "The import is already running or paused, as requested."

    go: bool = True


class HideImportedTexts(Command[LegacyImport]):
    """Move the `shown_text` of imported cases to internal notes.

    It runs in the background, and is finished when `hiding` is 0. It cannot be undone.
    Raises LegacyRowNotFound, and NothingChanged if no text is left.
    """

    access = staff("administrator")

    numbers: Annotated[list[Number], Field(min_length=1, max_length=1000)] | Literal["all"]
    """Case numbers from the list of rows with a `shown_text`, or `all` of them."""


class DiscardLegacyRows(Command[Nothing]):
    """Delete the staged rows that have not become cases."""

    access = staff("administrator")
    already_done = "There are no such rows left."

    upload: str = Field(default="", max_length=64)
    """If set, delete only the rows last staged by this upload."""
