"""The firm's weekly calendar page: crew visits, planned starts and deadlines."""

from __future__ import annotations

from datetime import timedelta
from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.session import Contractor
from gateway.ui.agenda import Week, by_day, without_cancelled
from gateway.ui.page import page
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.calendar import GetCalendar
from services.chassis import clock
from services.chassis.norway import Day

router = contractor_pages()


@router.get("/kalender")
async def show_week(
    request: Request, caller: Contractor, uke: Annotated[Day | None, Query()] = None
) -> Response:
    """Show seven days from today, or the week containing the date `uke`.

    Weekend days appear only if they have entries.
    """
    week, today = Week.of(uke), clock.today()
    dates = week.days if uke else [today + timedelta(days=count) for count in range(7)]
    found = await caller.call(GetCalendar(from_=dates[0], to=dates[-1]))
    return await page(
        request,
        caller,
        "contractor/calendar.html",
        week=week,
        days=by_day(dates, without_cancelled(found.items)),
        today=today,
        from_today=uke is None,
    )
