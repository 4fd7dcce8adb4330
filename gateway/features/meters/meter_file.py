"""Import of a meter file of any length, in batches."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator
from itertools import islice
from typing import Literal, NamedTuple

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
from services.cases.contract.types.meters import (
    METER_COLUMNS,
    OTHER_UNIT,
    MeterOutcome,
    RefusedMeter,
    meter_key,
)
from services.chassis.i18n import Language
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.messages.tables import DecimalMark, TableOptions
from services.chassis.tables import NoTable, match_columns, read_rows
from services.chassis.tables.numbers import decimal_mark, unambiguous
from services.identity.contract.errors import UnreadableFile

MAX_LISTED = 2000
Rows = dict[int, dict[str, str]]


class RefusedMeterLine(BaseModel):
    """A row that was not imported or did not count, and why."""

    line: int
    name: str
    outcome: Literal["refused", "ignored"] = "refused"
    problems: list[ExplainedProblem]


class MeterReport(BaseModel):
    """The counts of an import or its dry run, and the first 2,000 refused and ignored rows."""

    dry_run: bool
    counts: dict[MeterOutcome, int]
    lines: list[RefusedMeterLine]
    layout: TableLayout


class MeterFile(NamedTuple):
    """A file's mapped cells by line, and what only the whole file shows."""

    layout: TableLayout
    batches: list[Rows]
    decimal_mark: DecimalMark


async def import_meter_file(
    caller: Caller, content: bytes, options: TableOptions, *, dry_run: bool
) -> MeterReport:
    """Import the file; a retry is safe. Raises InvalidRequest, UnreadableFile."""
    if not content:
        raise InvalidRequest(errors=[FieldError(field="file", code="missing")])
    file = await to_thread.run_sync(read_meter_file, content, options, caller.language)
    counts, refused, ignored = Counter[MeterOutcome](), list[RefusedMeter](), list[RefusedMeter]()
    for step, rows in enumerate(file.batches):
        request = ImportMeters(rows=rows, dry_run=dry_run, decimal_mark=file.decimal_mark)
        batch = await caller.call(request, step=str(step))
        counts += Counter(batch.counts)
        refused += batch.refused[: MAX_LISTED - len(refused)]
        ignored += batch.ignored[: MAX_LISTED - len(ignored)]
    lines = [
        *_explained(refused, "refused", caller.language),
        *_explained(ignored, "ignored", caller.language),
    ]
    return MeterReport(dry_run=dry_run, counts=counts, lines=lines, layout=file.layout)


def read_meter_file(content: bytes, options: TableOptions, language: Language) -> MeterFile:
    """Read the whole file, so that a broken one imports nothing. Raises UnreadableFile."""
    layout = None
    try:
        table = read_rows(content, METER_COLUMNS, options)
        first = list(islice(table.rows, EXAMPLE_ROWS))
        layout = layout_of(table, [cells for _, cells in first], METER_COLUMNS, options.mapping)
        columns = match_columns(table.header, METER_COLUMNS, options.mapping)
        columns.check()
        rows = [*first, *table.rows]
        columns.check_dates(rows, "read_on", "removed_on")
    except NoTable as problem:
        raise UnreadableFile(
            **explained_facts(problem.facts, layout, "meters.column.", language)
        ) from None
    mapped = {line: columns.dated_values(cells, table.header, "read_on") for line, cells in rows}
    if (at := columns.mapping.get("reading")) and (unit := OTHER_UNIT.search(table.header[at - 1])):
        mapped = {line: cells | {"unit": unit[0]} for line, cells in mapped.items()}
    mark = decimal_mark(each["reading"] for each in mapped.values() if "reading" in each)
    return MeterFile(layout, list(_in_batches(mapped)), mark)


def _in_batches(rows: Rows) -> Iterator[Rows]:
    """Put a meter's rows in one batch, where the service compares them."""
    by_meter = defaultdict[str | int, list[int]](list)
    for line, cells in rows.items():
        by_meter[meter_key(cells.get("number", "")) or line].append(line)
    batch: Rows = {}
    for lines in by_meter.values():
        for at, line in enumerate(lines):
            if batch and len(batch) + (1 if at else len(lines)) > MAX_ROWS:
                yield batch
                batch = {}
            cells = batch[line] = {name: cell[:MAX_CELL] for name, cell in rows[line].items()}
            if "reading" in cells:
                cells["reading"] = unambiguous(rows[line]["reading"])[:MAX_CELL]
    if batch:
        yield batch


def _explained(
    rows: list[RefusedMeter], outcome: Literal["refused", "ignored"], language: Language
) -> Iterator[RefusedMeterLine]:
    for row in sorted(rows, key=lambda each: each.line):
        problems = [
            ExplainedProblem(field=x.field, code=x.code, message=field_message(x, language))
            for x in row.problems
        ]
        yield RefusedMeterLine(line=row.line, name=row.name, outcome=outcome, problems=problems)
