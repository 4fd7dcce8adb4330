"""What the running gateway consists of; built at start, reached through `gateway_of(request)`."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, cast

from starlette.requests import Request

if TYPE_CHECKING:  # the parts themselves reach the gateway through this module
    from gateway.emergency.lane import EmergencyLane
    from gateway.features.home.front_page import FrontPageCache
    from gateway.features.manual.library import Library
    from gateway.features.manual.printing import Printer
    from gateway.features.practice.fill import PracticeFilling
    from gateway.platform.addresses.kartverket import Kartverket
    from gateway.platform.limits.caller_rates import CallerRates
    from gateway.platform.live.streams import Streams
    from gateway.platform.portal_addresses import PortalAddresses
    from gateway.platform.rpc import Services
    from gateway.platform.session.check import SessionCheck
    from gateway.platform.session.taken_forms import TakenForms
    from gateway.settings import GatewaySettings
    from gateway.ui.site_context import SiteContextCache
    from services.chassis.objects import ObjectStore


@dataclass
class Gateway:
    """The parts requests are served with."""

    settings: GatewaySettings
    portals: PortalAddresses
    services: Services
    sessions: SessionCheck
    taken: TakenForms
    emergencies: EmergencyLane
    streams: Streams
    objects: ObjectStore
    addresses: Kartverket
    rates: CallerRates
    site: SiteContextCache
    front: FrontPageCache
    manuals: Library
    printer: Printer
    practices: PracticeFilling
    draining: asyncio.Event = field(default_factory=asyncio.Event)


def gateway_of(request: Request) -> Gateway:
    """The gateway that serves this request."""
    return cast(Gateway, request.app.state.gateway)
