"""Staff API routes for the report on handling times."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.features.reports.export import as_csv, section_as_csv
from gateway.features.reports.report import HandlingTimesReport, with_incidents
from gateway.features.reports.sections import SECTIONS, SectionName
from gateway.platform.api.router import SESSION, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.reports import GetCaseReport

router = resource("operator: reports", *SESSION)
Staff = Annotated[Caller, operator()]


class ExportQuery(GetCaseReport):
    """The period and the table to export."""

    table: SectionName | None = None
    """One table of the report; all of them if omitted."""


@router.get(
    "/operator/reports/handling-times",
    summary="Get volumes, handling times, backlog, orders and incidents",
)
async def get_handling_times(
    caller: Staff, request: Annotated[GetCaseReport, Query()]
) -> HandlingTimesReport:
    return await with_incidents(caller, await caller.call(request))


@router.get(
    "/operator/reports/handling-times.csv",
    summary="Export the report on handling times as CSV",
    response_class=Response,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_handling_times(caller: Staff, query: Annotated[ExportQuery, Query()]) -> Response:
    request = GetCaseReport(**query.model_dump(exclude={"table"}))
    report = await with_incidents(caller, await caller.call(request))
    filename = (
        f"rapport-{report.since}-{report.until}{f'-{query.table}' if query.table else ''}.csv"
    )
    return Response(
        section_as_csv(report, SECTIONS[query.table], caller.language)
        if query.table
        else as_csv(report, caller.language),
        media_type=MEDIA_TYPE,
        headers={"Content-Disposition": f'attachment; filename="{filename}"'},
    )
