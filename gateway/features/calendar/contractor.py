"""The firm's weekly calendar page: crew visits, planned starts and deadlines."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.session import Contractor
from gateway.ui.agenda import Week, by_day
from gateway.ui.page import page
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.calendar import GetCalendar
from services.chassis import clock
from services.chassis.norway import Day

router = contractor_pages()
CANCELLED_STATUSES = ("rejected", "cancelled")


@router.get("/kalender")
async def show_week(
    request: Request, caller: Contractor, uke: Annotated[Day | None, Query()] = None
) -> Response:
    """Show the week containing the date `uke`. Weekend days appear only if they have entries."""
    week = Week.of(uke)
    found = await caller.call(GetCalendar(from_=week.monday, to=week.sunday))
    entries = [entry for entry in found.items if entry.status not in CANCELLED_STATUSES]
    return await page(
        request,
        caller,
        "contractor/calendar.html",
        week=week,
        days=by_day(week, entries),
        today=clock.today(),
    )
