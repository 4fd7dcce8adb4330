"""Import the cases of an earlier system, from a file or as JSON rows."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.imports.legacy_cases import StagedFile, stage_file
from gateway.features.imports.table_files import TABLE_FILE, Options
from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.legacy_cases import (
    BringOverLegacyCases,
    DiscardLegacyRows,
    ExplainLegacyWord,
    GetLegacyColumns,
    GetLegacyImport,
    ListLegacyRows,
    MendLegacyRow,
    StageLegacyCases,
)
from services.cases.contract.types.legacy_cases import (
    LegacyImport,
    LegacyRow,
    LegacyRows,
    StagedRows,
)

router = resource("operator: imports", *WRITES)


@router.get("/operator/imports", summary="Get the legacy import's progress and problems")
async def get_legacy_import(caller: Annotated[Caller, access_to(GetLegacyImport)]) -> LegacyImport:
    return await caller.call(GetLegacyImport())


@router.post(
    "/operator/imports/file",
    openapi_extra=TABLE_FILE,
    summary="Stage the rows of a file; a dry run only reports its layout",
)
async def stage_legacy_file(
    http: Request,
    caller: Annotated[Caller, access_to(GetLegacyColumns)],
    options: Options,
    dry_run: Annotated[bool, Query()] = True,
) -> StagedFile:
    return await stage_file(caller, await http.body(), options, dry_run=dry_run)


@router.post("/operator/imports/rows", summary="Stage up to 1000 rows without creating cases")
async def stage_legacy_cases(
    caller: Annotated[Caller, access_to(StageLegacyCases)],
    request: Annotated[StageLegacyCases, from_body(StageLegacyCases)],
) -> StagedRows:
    return await caller.call(request)


@router.get("/operator/imports/rows", summary="List staged rows as parsed")
async def list_legacy_rows(
    caller: Annotated[Caller, access_to(ListLegacyRows)],
    request: Annotated[ListLegacyRows, Query()],
) -> LegacyRows:
    return await caller.call(request)


@router.patch("/operator/imports/rows", summary="Correct a staged row; omitted cells are unchanged")
async def mend_legacy_row(
    caller: Annotated[Caller, access_to(MendLegacyRow)],
    request: Annotated[MendLegacyRow, from_body(MendLegacyRow)],
) -> LegacyRow:
    return await caller.call(request)


@router.delete(
    "/operator/imports/rows", status_code=204, summary="Discard staged rows that have no case"
)
async def discard_legacy_rows(caller: Annotated[Caller, access_to(DiscardLegacyRows)]) -> Response:
    await caller.call(DiscardLegacyRows())
    return Response(status_code=204)


@router.post(
    "/operator/imports/words", status_code=204, summary="Map a legacy value to its meaning"
)
async def explain_legacy_word(
    caller: Annotated[Caller, access_to(ExplainLegacyWord)],
    request: Annotated[ExplainLegacyWord, from_body(ExplainLegacyWord)],
) -> Response:
    await caller.call(request)
    return Response(status_code=204)


@router.post("/operator/imports/run", summary="Start or pause importing the rows that are ready")
async def bring_over_legacy_cases(
    caller: Annotated[Caller, access_to(BringOverLegacyCases)],
    request: Annotated[BringOverLegacyCases, from_body(BringOverLegacyCases)],
) -> LegacyImport:
    return await caller.call(request)
