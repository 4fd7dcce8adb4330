"""The utility one works at, for forms that change it."""

from __future__ import annotations

from gateway.platform.session import Caller
from services.identity.contract.operations.utilities import ListUtilities
from services.identity.contract.types.utilities import UtilityView


async def own_utility(caller: Caller) -> UtilityView:
    """As it stands this moment: what pages remember of it may be some seconds old."""
    found = await caller.call(ListUtilities())
    return next(view for view in found.items if view.utility == caller.utility)
