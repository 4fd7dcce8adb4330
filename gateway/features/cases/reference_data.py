"""A cache of the case types, zones and staff that filters and forms offer as choices."""

from __future__ import annotations

from fastapi import Request

from gateway.platform.rpc import Services, or_none
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from services.cases.contract.events.reference_data import ReferenceDataChanged
from services.cases.contract.operations.pages import GetReferenceData
from services.cases.contract.types.pages import ReferenceData
from services.chassis import clock
from services.chassis.messages import Envelope

MAX_AGE_SECONDS = 60.0
"""No event announces that a scheduled case type has come into force."""


class ReferenceDataCache:
    """Each utility's reference data for each portal, until an event changes any of it."""

    def __init__(self, services: Services) -> None:
        self._clear()
        services.on_connect(self._clear)
        services.events(self._on_event)

    async def get(self, caller: Caller) -> ReferenceData:
        """Return the data for a signed-in caller; empty while the cases service is unavailable."""
        if clock.monotonic() - self._cleared_at > MAX_AGE_SECONDS:
            self._clear()
        # If the cache is cleared meanwhile, the reply may be stale and goes into the old dict.
        known, key = self._known, (caller.actor.utility, caller.portal)
        if key not in known and (found := await or_none(caller.call(GetReferenceData()))):
            known[key] = found
        return known.get(key) or ReferenceData()

    def _on_event(self, envelope: Envelope) -> None:
        if envelope.type == ReferenceDataChanged.type_name():
            self._clear()

    def _clear(self) -> None:
        self._known: dict[tuple[str, str], ReferenceData] = {}
        self._cleared_at = clock.monotonic()


async def reference_data(request: Request, caller: Caller) -> ReferenceData:
    return await gateway_of(request).part(ReferenceDataCache).get(caller)
