"""The gateway's long-lived objects: built at start-up, reached through `gateway_of(request)`."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field
from typing import cast

from starlette.requests import Request

from gateway.platform.addresses.kartverket import Kartverket
from gateway.platform.limits.admission import Admission
from gateway.platform.limits.caller_rates import CallerRates
from gateway.platform.portal_addresses import PortalAddresses
from gateway.platform.rpc import Services
from gateway.settings import GatewaySettings
from services.chassis.objects import ObjectStore


@dataclass
class Gateway:
    """The gateway's shared clients, plus a registry of the components of higher layers.

    The registry is keyed by class, so that this module need not import those layers.
    """

    settings: GatewaySettings
    portals: PortalAddresses
    services: Services
    objects: ObjectStore
    addresses: Kartverket
    rates: CallerRates
    admission: Admission = field(default_factory=Admission)
    draining: asyncio.Event = field(default_factory=asyncio.Event)
    _parts: dict[type, object] = field(default_factory=dict, init=False)

    def register(self, *parts: object) -> None:
        """Register components, one per class. Called only by `app.build_gateway`."""
        self._parts.update((type(part), part) for part in parts)

    def part[Part](self, kind: type[Part]) -> Part:
        """Return the registered component of the given class. Raises KeyError."""
        return cast(Part, self._parts[kind])


def gateway_of(request: Request) -> Gateway:
    return cast(Gateway, request.app.state.gateway)
