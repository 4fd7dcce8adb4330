"""Import of a meter file of any length, in batches."""

from __future__ import annotations

from collections import Counter
from itertools import chain, islice
from typing import Literal

from anyio import to_thread
from pydantic import BaseModel

from gateway.features.imports.file_import import ExplainedProblem
from gateway.features.imports.table_layout import (
    EXAMPLE_ROWS,
    TableLayout,
    explained_facts,
    layout_of,
)
from gateway.platform.problem import field_message
from gateway.platform.session import Caller
from services.cases.contract.operations.meters import MAX_CELL, MAX_ROWS, ImportMeters
from services.cases.contract.types.meters import METER_COLUMNS, MeterOutcome, RefusedMeter
from services.chassis.i18n import Language
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.messages.tables import TableOptions
from services.chassis.tables import NoTable, match_columns, read_rows
from services.identity.contract.errors import UnreadableFile

MAX_LISTED = 200


class RefusedMeterLine(BaseModel):
    """A row that was not imported, and why."""

    line: int
    name: str
    outcome: Literal["refused"] = "refused"
    problems: list[ExplainedProblem]


class MeterReport(BaseModel):
    """The counts of an import or its dry run, and the first 200 refused rows."""

    dry_run: bool
    counts: dict[MeterOutcome, int]
    lines: list[RefusedMeterLine]
    layout: TableLayout


async def import_meter_file(
    caller: Caller, content: bytes, options: TableOptions, *, dry_run: bool
) -> MeterReport:
    """Import the file; a retry is safe. Raises InvalidRequest, UnreadableFile."""
    if not content:
        raise InvalidRequest(errors=[FieldError(field="file", code="missing")])
    layout, rows = await to_thread.run_sync(read_meter_file, content, options, caller.language)
    counts, refused = Counter[MeterOutcome](), list[RefusedMeter]()
    for first in range(0, len(rows), MAX_ROWS):
        request = ImportMeters(rows=dict(rows[first : first + MAX_ROWS]), dry_run=dry_run)
        batch = await caller.call(request, step=str(first))
        counts += Counter(batch.counts)
        refused += batch.refused[: MAX_LISTED - len(refused)]
    lines = [_explained(each, caller.language) for each in refused]
    return MeterReport(dry_run=dry_run, counts=counts, lines=lines, layout=layout)


def read_meter_file(
    content: bytes, options: TableOptions, language: Language
) -> tuple[TableLayout, list[tuple[int, dict[str, str]]]]:
    """Return the mapped cells by line. The whole file is read, so a broken one imports nothing."""
    layout = None
    try:
        table = read_rows(content, METER_COLUMNS, options)
        first = list(islice(table.rows, EXAMPLE_ROWS))
        layout = layout_of(table, [cells for _, cells in first], METER_COLUMNS, options.mapping)
        columns = match_columns(table.header, METER_COLUMNS, options.mapping)
        columns.check()
        return layout, [
            (line, {name: cell[:MAX_CELL] for name, cell in columns.values(cells).items()})
            for line, cells in chain(first, table.rows)
        ]
    except NoTable as problem:
        raise UnreadableFile(
            **explained_facts(problem.facts, layout, "meters.column.", language)
        ) from None


def _explained(row: RefusedMeter, language: Language) -> RefusedMeterLine:
    problems = [
        ExplainedProblem(field=x.field, code=x.code, message=field_message(x, language))
        for x in row.problems
    ]
    return RefusedMeterLine(line=row.line, name=row.name, problems=problems)
