"""An import file with the columns that its contents, the user and earlier answers give."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping

from anyio import to_thread

from gateway.features.imports.table_layout import layout_of
from gateway.platform.session import Caller
from services.chassis.messages.tables import ColumnSpec, TableOptions
from services.chassis.tables import match_columns, name_of, read_rows, sample_rows
from services.identity.contract.operations.import_layouts import GetChosenColumns, SetChosenColumns


class OpenedTable:
    """Opening blocks, and raises NoTable."""

    def __init__(self, content: bytes, spec: ColumnSpec, options: TableOptions) -> None:
        self.table, self.spec, self.options = read_rows(content, spec, options), spec, options
        self.sample = sample_rows(self.table.read_again())
        self.unaided = match_columns(self.table.header, spec, {}, self.sample)
        self.match({})

    @property
    def key(self) -> str:
        """The same for each file with these headers, also when the periods in them move on."""
        named = [self.spec.required, [name_of(each) for each in self.table.header]]
        return hashlib.sha256(json.dumps(named).encode()).hexdigest()

    def match(self, remembered: Mapping[str, int]) -> None:
        """Match the columns. The user's present choices override the remembered ones."""
        own, self.remembered = self.options.mapping, remembered
        kept = {x: n for x, n in remembered.items() if not (n and n in own.values())}
        self.chosen = kept | own
        self.columns = self.unaided
        if self.chosen:
            self.columns = match_columns(self.table.header, self.spec, self.chosen, self.sample)
        self.layout = layout_of(self.table, self.sample, self.spec, self.columns)
        self.layout.remembered = [x for x, n in remembered.items() if self.chosen.get(x) == n]

    async def remember(self, caller: Caller) -> None:
        """Store the answers to questions, and the columns whose headers were not recognised."""
        answers = {
            field: number
            for field, number in self.chosen.items()
            if field in self.unaided.doubts or (number and field not in self.unaided.mapping)
        }
        if answers != self.remembered:
            await caller.call(SetChosenColumns(layout=self.key, mapping=answers), step="answers")


async def open_table(
    caller: Caller, content: bytes, spec: ColumnSpec, options: TableOptions
) -> OpenedTable:
    """Open a file with the answers that the utility has given for its layout. Raises NoTable."""
    opened = await to_thread.run_sync(OpenedTable, content, spec, options)
    if remembered := (await caller.call(GetChosenColumns(layout=opened.key))).mapping:
        await to_thread.run_sync(opened.match, remembered)
    return opened
