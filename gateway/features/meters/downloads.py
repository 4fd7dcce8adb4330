"""The files for billing, and the register as a file."""

from __future__ import annotations

from collections.abc import Sequence

from anyio import to_thread
from fastapi import Response

from gateway.platform.formats import spreadsheet, workbook
from gateway.platform.formats.workbook import Cell
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from services.cases.contract.operations.meters import MAX_PAGE, ListMeters
from services.cases.contract.types.meters import MeterSwapView
from services.chassis.i18n import Language

SWAP_COLUMNS = (
    *("swap_id", "reverses", "case_number", "done_on", "kommunenr", "gnr", "bnr", "fnr", "snr"),
    *("address", "old_number", "old_reading", "new_number", "new_reading", "size", "kind"),
    *("stops_fees", "use"),
)
WORKBOOK_COLUMNS = ("kind", *SWAP_COLUMNS[2:-3], *SWAP_COLUMNS[:2], *SWAP_COLUMNS[-2:])
CSV_KINDS = {"reversal": "angret", "fee_stop": "gebyrstopp"}
REGISTER_HEADER = (
    *("Målernummer", "Adresse", "Kommunenr", "Gnr/bnr", "Fnr", "Snr"),
    *("Målerstand", "Avlest", "Nedtatt"),
)
"""In bokmål for every user, so that the file can be imported again."""


def swaps_as_csv(swaps: Sequence[MeterSwapView], name: str) -> Response:
    values = (_values(x, CSV_KINDS.get(_kind_of(x), "bytte"), "ja") for x in swaps)
    rows = [list(SWAP_COLUMNS), *([_text(x[column]) for column in SWAP_COLUMNS] for x in values)]
    return _attachment(
        spreadsheet.BOM + spreadsheet.lines(rows), f"{name}.csv", spreadsheet.MEDIA_TYPE
    )


async def swaps_as_workbook(
    swaps: Sequence[MeterSwapView], name: str, language: Language
) -> Response:
    yes = texts().text("answer.yes", language)
    values = (_values(x, texts().text(f"meters.line.{_kind_of(x)}", language), yes) for x in swaps)
    header = [texts().text(f"meters.billing.{column}", language) for column in WORKBOOK_COLUMNS]
    return await _workbook(
        header, [[x[column] for column in WORKBOOK_COLUMNS] for x in values], name
    )


async def register_as_workbook(caller: Caller) -> Response:
    rows: list[Sequence[Cell]] = []
    cursor: str | None = ""
    while cursor is not None:
        page = await caller.call(ListMeters(cursor=cursor, limit=MAX_PAGE))
        for each in page.items:
            at = each.place
            place = at.address, at.kommunenr, at.plot, at.fnr or None, at.snr or None
            rows.append((each.number, *place, each.reading, each.read_on, each.removed_on))
        cursor = page.next
    return await _workbook(REGISTER_HEADER, rows, "malerregister")


def _kind_of(swap: MeterSwapView) -> str:
    if swap.reverses:
        return "reversal"
    if swap.old_number:
        return "swap" if swap.new_number else "removal"
    return "fitting" if swap.new_number else "fee_stop"


def _values(swap: MeterSwapView, kind: str, yes: str) -> dict[str, Cell]:
    stops_fees = yes if swap.stops_fees else ""
    return dict(swap) | dict(swap.property) | {"kind": kind, "stops_fees": stops_fees}


def _text(value: Cell) -> str:
    if isinstance(value, float):
        return f"{value:.15g}".replace(".", ",")
    return "" if value is None else str(value)


async def _workbook(header: Sequence[str], rows: Sequence[Sequence[Cell]], name: str) -> Response:
    content = await to_thread.run_sync(workbook.workbook, header, rows)
    return _attachment(content, f"{name}.xlsx", workbook.MEDIA_TYPE)


def _attachment(content: str | bytes, name: str, media_type: str) -> Response:
    headers = {"Content-Disposition": f'attachment; filename="{name}"'}
    return Response(content, media_type=media_type, headers=headers)
