"""Staff API routes for the meter register and the export of swaps."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.imports.table_files import TABLE_FILE, Options
from gateway.features.meters.downloads import register_as_workbook, swaps_as_csv, swaps_as_workbook
from gateway.features.meters.meter_file import MeterReport, import_meter_file
from gateway.platform.api.router import WRITES, resource
from gateway.platform.formats import workbook
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import validate
from services.cases.contract.operations.meters import (
    CorrectMeter,
    DismissMeterJob,
    ExportMeterSwaps,
    GetMeter,
    GetMeterExport,
    GetMeterOverview,
    ImportMeters,
    ListMeters,
    ListMeterSwaps,
    ListWaitingMeterJobs,
    WithdrawMeterFact,
)
from services.cases.contract.types.meters import MeterSwapView
from services.chassis.norway import Day

router = resource("operator: meters", *WRITES)
Manager = Annotated[Caller, access_to(ImportMeters)]

router.forward("GET", "/operator/meters", ListMeters)
router.forward("POST", "/operator/meters", CorrectMeter)
router.forward("GET", "/operator/meters/{number}", GetMeter)
router.forward("DELETE", "/operator/meters/{number}/facts/{fact_id}", WithdrawMeterFact, 204)
router.forward("GET", "/operator/meter-jobs", ListWaitingMeterJobs)
router.forward("POST", "/operator/meter-jobs/{case_id}/dismiss", DismissMeterJob)
router.forward("GET", "/operator/meter-exports", GetMeterOverview)
router.forward("POST", "/operator/meter-exports", ExportMeterSwaps)
router.forward("GET", "/operator/cases/{case_id}/meter-swaps", ListMeterSwaps)


@router.post(
    "/operator/meters/import", openapi_extra=TABLE_FILE, summary="Import meters from a file"
)
async def import_meters(
    http: Request,
    caller: Manager,
    options: Options,
    dry_run: bool = True,
    as_of: Annotated[
        Day | None, Query(description="The day of billing's export; by default today")
    ] = None,
) -> MeterReport:
    return await import_meter_file(caller, await http.body(), options, dry_run=dry_run, as_of=as_of)


@router.get(
    "/operator/meter-exports/{number}.csv",
    summary="Download an export of meter swaps",
    response_class=Response,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def download_meter_export(caller: Manager, number: int) -> Response:
    return swaps_as_csv(await _swaps(caller, number), f"malerbytter-{number}")


@router.get(
    "/operator/meter-exports/{number}.xlsx",
    summary="Download an export of meter swaps as a workbook",
    response_class=Response,
    responses={200: {"content": {workbook.MEDIA_TYPE: {}}}},
)
async def download_meter_export_workbook(caller: Manager, number: int) -> Response:
    swaps = await _swaps(caller, number)
    return await swaps_as_workbook(swaps, f"malerbytter-{number}", caller.language)


@router.get(
    "/operator/meter-register.xlsx",
    summary="Download the meter register",
    response_class=Response,
    responses={200: {"content": {workbook.MEDIA_TYPE: {}}}},
)
async def download_meter_register(caller: Manager) -> Response:
    return await register_as_workbook(caller)


async def _swaps(caller: Caller, number: int) -> list[MeterSwapView]:
    swaps = await caller.call(validate(GetMeterExport, {"number": number}))
    if not swaps.items:
        raise PageNotFound
    return swaps.items
