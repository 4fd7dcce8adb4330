"""Bringing in the cases of the system that was there before; all of it is for administrators."""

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
from services.chassis.messages import Command, Lines, Nothing, OneLine, Query
from services.chassis.messages.tables import ColumnMapping, ColumnSpec

Cell = Annotated[str, Field(max_length=10_000)]
Written = Annotated[str, Field(min_length=1, max_length=200)]
Number = Annotated[str, Field(min_length=1, max_length=60)]


class StageLegacyCases(Command[StagedRows]):
    """Take in rows of a file, to be looked at; no case is made. Refuses UnreadableLegacyFile.

    A row with the number of an earlier one takes its place, unless both are of one `upload`: then
    the number stands twice.
    """

    upload: str = Field(max_length=64)
    columns: list[Annotated[str, Field(max_length=200)]] = Field(max_length=100)
    """The header, as it is written."""
    rows: list[list[Cell]] = Field(max_length=1000)
    first_line: int = Field(ge=1)
    lines: list[Annotated[int, Field(ge=1, lt=2**31)]] = Field(default=[], max_length=1000)
    """The line number of each row, if they do not simply follow `first_line`."""
    mapping: ColumnMapping = {}
    """Column numbers (from 1, or 0 for none) by field. Other fields are matched by header."""


class GetLegacyColumns(Query[ColumnSpec]):
    """The fields of a legacy file, and the headers by which they are recognised."""


class GetLegacyImport(Query[LegacyImport]):
    """How far the import has come, and what is wrong with what."""


class ListLegacyRows(Query[LegacyRows]):
    """Rows of the file, all or those with one problem."""

    problem: LegacyFault | LegacyRemark | None = None
    column: LegacyColumn | None = None
    q: Annotated[str, Field(max_length=60), OneLine] = ""
    """The beginning of a number."""
    cursor: str = Field(default="", max_length=200)
    limit: int = Field(default=25, ge=1, le=100)


class MendLegacyRow(Command[LegacyRow]):
    """Correct cells of a row; what is not named stays. Refuses LegacyRowNotFound.

    It stays mended when the same file is taken in again, until the file itself says something else.
    """

    number: Number
    cells: dict[LegacyColumn, Annotated[Cell, Lines]]


class ExplainLegacyWord(Command[Nothing]):
    """Say which case type, or which status, a word of the old system stands for.

    Remembered for every row, and every further file.
    """

    column: Literal["type", "status"]
    written: Written
    means: Written


class BringOverLegacyCases(Command[LegacyImport]):
    """Begin to make cases of the rows that are ready, or rest. It goes on by itself."""

    go: bool = True


class DiscardLegacyRows(Command[Nothing]):
    """Delete the staged rows that have not become cases."""

    upload: str = Field(default="", max_length=64)
    """Only the rows that were last staged by this upload."""
