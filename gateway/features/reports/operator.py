"""The printable statistics page of the operator portal, and its earlier addresses."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response
from pydantic import Field

from gateway.features.reports.charts import chart_of
from gateway.features.reports.deficiencies import deficiencies_of
from gateway.features.reports.period import Period, cases_of
from gateway.features.reports.report import with_incidents
from gateway.features.reports.sections import CHAPTERS, MODULE_OF_CHAPTER
from gateway.features.reports.tables import FIGURE_OF_MEASURE, tables_of
from gateway.platform.session import Caller, access_to, operator
from gateway.ui.page import modules_off, page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.deficiencies import GetDeficiencyStatistics
from services.notify.contract.operations.logbook import CountIncidents

router = operator_pages()
Staff = Annotated[Caller, operator()]
ALL_CHAPTERS = "alt"


class ReportQuery(Period):
    """The period, and the chapter to show below the stages."""

    vis: str = Field(default="", max_length=20)


@router.get("/rapporter")
async def show_report(
    request: Request, caller: Staff, query: Annotated[ReportQuery, Query()]
) -> Response:
    """Show a period's stages and key figures, and one chapter or all of them."""
    cases, problem = await query.report(caller)
    report = await with_incidents(caller, cases)
    off = modules_off(request, caller)
    tabs = [*(each for each in CHAPTERS if MODULE_OF_CHAPTER.get(each) not in off), ALL_CHAPTERS]
    vis = query.vis if query.vis in tabs else tabs[0]
    chapters = {x: each for x, each in CHAPTERS.items() if x in tabs and vis in (x, ALL_CHAPTERS)}
    return await page(
        request,
        caller,
        "operator/report.html",
        problem=problem,
        report=report,
        period=Period() if problem else query,
        tabs=tabs,
        vis=vis,
        chapters=chapters,
        deficiencies=await deficiencies_of(caller, cases) if "mangler" in chapters else None,
        tables=tables_of(report, caller.language),
        chart_of=chart_of,
        cases_of=cases_of,
        figure_of=FIGURE_OF_MEASURE,
    )


@router.get("/statistikk")
async def show_deficiencies(
    _caller: Annotated[Caller, access_to(GetDeficiencyStatistics)],
    period: Annotated[Period, Query()],
) -> Response:
    """Redirect to the chapter on deficiency letters."""
    return redirect(period.address("mangler"))


@router.get("/vaktstatistikk")
async def show_incidents(
    _caller: Annotated[Caller, access_to(CountIncidents)], period: Annotated[Period, Query()]
) -> Response:
    """Redirect to the chapter on incidents."""
    return redirect(period.address("hendelser"))
