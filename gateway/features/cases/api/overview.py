"""API routes for the case overview, read markers, saved views and CSV export."""

from __future__ import annotations

from operator import attrgetter
from typing import Annotated

from fastapi import Query
from fastapi.responses import StreamingResponse

from gateway.features.cases.case_export import stream_cases_csv
from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import SESSION, WRITES, problems, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.paging import read_whole
from gateway.platform.session import Caller, SignedIn, access_to
from services.cases.contract.operations.overview import (
    DropView,
    ExportCases,
    GetOverview,
    ListFitters,
    ListUsualTypes,
    ListViews,
    MarkCaseSeen,
    SaveView,
)
from services.cases.contract.types.overview import (
    CaseFilters,
    SavedViewView,
)

router = resource("overview", *SESSION)

router.forward("GET", "/overview", GetOverview)
router.forward("GET", "/usual-types", ListUsualTypes)
router.forward("GET", "/fitters", ListFitters)
router.forward("GET", "/saved-views", ListViews)


@router.get(
    "/cases.csv",
    summary="Export the case list as CSV",
    response_class=StreamingResponse,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_cases(
    caller: Annotated[Caller, access_to(ExportCases)], filters: Annotated[CaseFilters, Query()]
) -> StreamingResponse:
    requested = ExportCases.model_validate(filters.model_dump())
    pages = await read_whole(caller, requested, attrgetter("case_id"))
    return StreamingResponse(
        stream_cases_csv(caller, pages),
        media_type=MEDIA_TYPE,
        headers={"Content-Disposition": 'attachment; filename="saker.csv"'},
    )


@router.post(
    "/cases/{case_id}/seen",
    status_code=204,
    summary="Mark a case as seen",
    responses=problems(*WRITES),
)
async def mark_case_seen(caller: SignedIn, case_id: PathId) -> None:
    await caller.call(MarkCaseSeen(case_id=case_id))


@router.post(
    "/saved-views", status_code=201, summary="Save filters as a view", responses=problems(*WRITES)
)
async def save_view(
    caller: SignedIn, request: Annotated[SaveView, from_body(SaveView)]
) -> SavedViewView:
    return await caller.call(request)


@router.delete(
    "/saved-views/{view_id}",
    status_code=204,
    summary="Delete a saved view",
    responses=problems(*WRITES),
)
async def drop_view(caller: SignedIn, view_id: PathId) -> None:
    await caller.call(DropView(view_id=view_id))
