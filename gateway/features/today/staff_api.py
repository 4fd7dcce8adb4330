"""Staff API route for the count in the main menu."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request
from pydantic import BaseModel

from gateway.features.today.work_lists import load_waiting
from gateway.platform.api.router import resource
from gateway.platform.last_known import MAX_WAIT
from gateway.platform.session import Caller, operator
from gateway.ui.page import modules_off

router = resource("operator: work", 401, 403)


class MenuCounts(BaseModel):
    """How much waits for the caller. A count is null if the caller's roles do not act on it, or if
    its service is unavailable. Only cases and documentation are counted beyond 100.
    """

    total: int = 0
    """All that the start page asks the caller to act on, also kinds without a field here."""
    cases: int | None = None
    documentation: int | None = None
    opinions: int | None = None
    orders: int | None = None
    incidents: int | None = None
    firms: int | None = None
    journal: int | None = None
    access_requests: int | None = None
    problem_reports: int | None = None


@router.get("/operator/menu-counts", summary="Count the work that waits for the caller")
async def get_menu_counts(request: Request, caller: Annotated[Caller, operator()]) -> MenuCounts:
    waiting = await load_waiting(caller, modules_off(request, caller), within=MAX_WAIT)
    return MenuCounts(total=waiting.total, **waiting.counts)
