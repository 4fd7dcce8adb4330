"""Uncached lookup of the caller's utility, for forms that edit it."""

from __future__ import annotations

from gateway.platform.session import Caller
from services.identity.contract.operations.utilities import ListUtilities
from services.identity.contract.types.utilities import UtilityView


async def own_utility(caller: Caller) -> UtilityView:
    """Fetch the caller's utility, bypassing the page cache, which can be seconds out of date."""
    found = await caller.call(ListUtilities())
    return next(view for view in found.items if view.utility == caller.utility)
