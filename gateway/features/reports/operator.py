"""The printable report page of the operator portal."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.reports.charts import chart_of
from gateway.features.reports.report import with_incidents
from gateway.features.reports.sections import CHAPTERS, MODULE_OF_CHAPTER
from gateway.features.reports.tables import tables_of
from gateway.platform.session import Caller, operator
from gateway.ui.page import modules_off, page
from gateway.ui.period import Period
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.reports import GetCaseReport

router = operator_pages()
Staff = Annotated[Caller, operator()]


@router.get("/rapporter")
async def show_report(
    request: Request, caller: Staff, period: Annotated[Period, Query()]
) -> Response:
    """Show the report for a period, by default the last twelve calendar months."""
    cases, problem = await period.count(caller, GetCaseReport)
    report = await with_incidents(caller, cases)
    off = modules_off(request, caller)
    return await page(
        request,
        caller,
        "operator/report.html",
        problem=problem,
        report=report,
        chapters={x: each for x, each in CHAPTERS.items() if MODULE_OF_CHAPTER.get(x) not in off},
        tables=tables_of(report, caller.language),
        chart_of=chart_of,
    )
