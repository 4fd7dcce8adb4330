"""Staff API route for the counts in the main menu."""

from __future__ import annotations

from typing import Annotated

from gateway.features.today.counts import MenuCounts, menu_counts
from gateway.platform.api.router import resource
from gateway.platform.session import Caller, operator

router = resource("operator: work", 401, 403)


@router.get("/operator/menu-counts", summary="Count the work that waits for the caller")
async def get_menu_counts(caller: Annotated[Caller, operator()]) -> MenuCounts:
    return await menu_counts(caller)
