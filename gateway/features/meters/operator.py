"""Operator portal pages for the meter register and its exports."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.imports.import_page import run_import
from gateway.features.meters.meter_file import import_meter_file
from gateway.platform.session import Caller, operator
from gateway.ui.forms import on_refusal, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.meters import ExportMeterSwaps, GetMeterOverview

router = operator_pages()
Administrator = Annotated[Caller, operator("administrator")]
IMPORT = "operator/meter_import.html"


@router.get("/malere")
async def show_meters(request: Request, caller: Administrator) -> Response:
    overview = await caller.call(GetMeterOverview())
    return await page(request, caller, "operator/meters.html", overview=overview)


@router.post("/malere")
@on_refusal(show_meters)
async def export_swaps(request: Request, caller: Administrator) -> Response:
    await submit(request, caller, ExportMeterSwaps)
    return redirect("/malere")


@router.get("/malere/import")
async def show_meter_import(request: Request, caller: Administrator) -> Response:
    return await page(request, caller, IMPORT, report=None, layout=None, kept=[])


@router.post("/malere/import")
async def import_meters(request: Request, caller: Administrator) -> Response:
    return await run_import(request, caller, IMPORT, import_meter_file)
