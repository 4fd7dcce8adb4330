"""A fake reply with the settings of the utility that the tests use."""

from __future__ import annotations

from typing import Any

from services.identity.contract.operations.utilities import ListUtilities
from services.identity.contract.types.utilities import Utilities, UtilityView
from tests.unit.gateway.bus import Bus


def show_utility(bus: Bus, **changes: Any) -> UtilityView:
    """Stub Fjordby's settings. Call it before the first page, which caches them."""
    view = UtilityView(
        utility="fjordby", name="Fjordby VA", short_name="FVA", duty_phone="+4712345678", **changes
    )
    bus.answer(ListUtilities, Utilities(items=[view]))
    return view
