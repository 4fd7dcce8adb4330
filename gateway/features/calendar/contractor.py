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
COMING_DAYS = 28


@router.get("/kalender")
async def show_week(
    request: Request, caller: Contractor, uke: Annotated[Day | None, Query()] = None
) -> Response:
    """Show the coming days that have entries, or the week containing the date `uke`."""
    week, today = Week.of(uke), clock.today()
    dates = week.days if uke else [today + timedelta(days=count) for count in range(COMING_DAYS)]
    found = await caller.call(GetCalendar(from_=dates[0], to=dates[-1]))
    days = by_day(dates, without_cancelled(found.items))
    return await page(
        request,
        caller,
        "contractor/calendar.html",
        week=week,
        days=[(day, entries) for day, entries in days if entries or uke],
        today=today,
        from_today=uke is None,
    )
