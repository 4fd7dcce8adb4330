"""The places where the water was left off after an incident, for the duty centre and the zones."""

from __future__ import annotations

from collections.abc import Collection

from gateway.platform.last_known import MAX_WAIT
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.notify.contract.operations.water_left_off import ListWaterLeftOff
from services.notify.contract.types.incidents import PlaceLeftOff


async def places_left_off(caller: Caller, modules_off: Collection[str] = ()) -> list[PlaceLeftOff]:
    """Return the places; none if notify is slow or down."""
    if "duty_centre" in modules_off:
        return []
    found = await or_none(caller.call(ListWaterLeftOff()), within=MAX_WAIT)
    return found.items if found else []
