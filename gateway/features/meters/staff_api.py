"""Staff API routes that import meters and export their swaps."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.imports.table_files import TABLE_FILE, Options
from gateway.features.meters.meter_file import MeterReport, import_meter_file
from gateway.platform.api.router import WRITES, resource
from gateway.platform.formats.spreadsheet import BOM, MEDIA_TYPE, lines
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import validate
from services.cases.contract.operations.meters import (
    ExportMeterSwaps,
    GetMeterExport,
    GetMeterOverview,
    ImportMeters,
    ListMeterSwaps,
)

router = resource("operator: meters", *WRITES)
Manager = Annotated[Caller, access_to(ImportMeters)]
COLUMNS = (
    *("swap_id", "reverses", "case_number", "done_on", "kommunenr", "gnr", "bnr", "fnr", "snr"),
    *("address", "old_number", "old_reading", "new_number", "new_reading", "size", "kind"),
)

router.forward("GET", "/operator/meter-exports", GetMeterOverview)
router.forward("POST", "/operator/meter-exports", ExportMeterSwaps)
router.forward("GET", "/operator/cases/{case_id}/meter-swaps", ListMeterSwaps)


@router.post(
    "/operator/meters/import", openapi_extra=TABLE_FILE, summary="Import meters from a file"
)
async def import_meters(
    http: Request, caller: Manager, options: Options, dry_run: bool = True
) -> MeterReport:
    return await import_meter_file(caller, await http.body(), options, dry_run=dry_run)


@router.get(
    "/operator/meter-exports/{number}.csv",
    summary="Download an export of meter swaps",
    response_class=Response,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def download_meter_export(caller: Manager, number: int) -> Response:
    swaps = await caller.call(validate(GetMeterExport, {"number": number}))
    if not swaps.items:
        raise PageNotFound
    values = (
        dict(each) | dict(each.property) | {"kind": "angret" if each.reverses else "bytte"}
        for each in swaps.items
    )
    rows = [list(COLUMNS), *([_cell(each[name]) for name in COLUMNS] for each in values)]
    headers = {"Content-Disposition": f'attachment; filename="malerbytter-{number}.csv"'}
    return Response(BOM + lines(rows), media_type=MEDIA_TYPE, headers=headers)


def _cell(value: object) -> str:
    if isinstance(value, float):
        return f"{value:.15g}".replace(".", ",")
    return "" if value is None else str(value)
