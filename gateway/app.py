"""The gateway as an ASGI application."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path

from fastapi import FastAPI
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException

from gateway.edge.body_limit import BodyLimit
from gateway.edge.delay_refusals import DelayRefusals
from gateway.edge.error_responses import error_response
from gateway.edge.head import HeadOfGet
from gateway.edge.headers import SecurityHeaders
from gateway.edge.hosts import Hosts
from gateway.edge.observe import Observe
from gateway.emergency.heartbeat import Heartbeat
from gateway.emergency.lane import EmergencyLane
from gateway.emergency.replication.replicator import Replicator
from gateway.emergency.restore import resend_after_restore
from gateway.emergency.spool import Spool
from gateway.features.cases.reference_data import ReferenceDataCache
from gateway.features.home.front_page import FrontPageCache
from gateway.features.manual.library import Library
from gateway.features.manual.printing import Printer
from gateway.features.practice.fill import PracticeFilling
from gateway.platform.addresses.kartverket import Kartverket
from gateway.platform.api.description import describe
from gateway.platform.limits.admission import ReleaseAdmission
from gateway.platform.limits.caller_rates import CallerRates
from gateway.platform.limits.shared_rates import SharedRates
from gateway.platform.live.streams import Streams
from gateway.platform.portal_addresses import PortalAddresses
from gateway.platform.rpc import CallFailed, Services
from gateway.platform.session.accepted_forms import AcceptedForms
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import Gateway
from gateway.routes import add_routes
from gateway.routes.dispatch import SegmentDispatcher
from gateway.settings import GatewaySettings
from gateway.ui.assets import assets
from gateway.ui.outage_pages import write_outage_pages
from gateway.ui.shared_assets import SharedAssets
from gateway.ui.site_context import SiteContextCache
from services.chassis import tracing
from services.chassis.messages import Refusal
from services.chassis.objects import StoreFailed, store_from

FAILURES: tuple[type[Exception], ...] = (
    Refusal,
    CallFailed,
    StoreFailed,
    RequestValidationError,
    HTTPException,
)


def build_gateway(settings: GatewaySettings, services: Services) -> Gateway:
    """Create the gateway's components and subscribe them to service events."""
    rates, portals = CallerRates(settings), PortalAddresses(settings)
    objects = store_from(settings.object_store)
    addresses = Kartverket(settings.addresses_url, settings.addresses_seconds)
    gateway = Gateway(
        settings=settings,
        portals=portals,
        services=services,
        objects=objects,
        addresses=addresses,
        rates=rates,
    )
    spool = Spool(Path(settings.spool_dir))
    gateway.register(
        SessionCheck(services),
        AcceptedForms(services),
        SharedRates(rates, services),
        SharedAssets(assets, services),
        EmergencyLane(spool, services, rates.late, addresses, Replicator(settings, spool, portals)),
        Streams(),
        SiteContextCache(services, portals),
        FrontPageCache(services),
        ReferenceDataCache(services),
        Library(services),
        Printer(objects),
        PracticeFilling(services, objects),
    )
    gateway.part(SessionCheck).on_change.append(gateway.part(Streams).on_session_changed)
    services.on_connect(gateway.part(Streams).resync)
    services.events(gateway.part(SessionCheck).on_event)
    services.events(gateway.part(Streams).on_event)
    services.events(gateway.part(SiteContextCache).on_event)
    services.events(gateway.part(FrontPageCache).on_event)
    services.events(gateway.part(Library).on_event)
    return gateway


def heartbeat_of(gateway: Gateway) -> Heartbeat:
    """Build the heartbeat that reports to the external monitor while no emergency is overdue."""
    settings = gateway.settings
    lifeline = Path(settings.lifeline_dir)
    drain = gateway.part(EmergencyLane).drain
    return Heartbeat(settings.heartbeat.url, drain, gateway.services, lifeline)


def build_app(settings: GatewaySettings, make: Callable[[], Gateway]) -> FastAPI:
    """Build the ASGI application. `make` creates the gateway's state once the event loop runs."""

    @asynccontextmanager
    async def lifespan(app: FastAPI) -> AsyncIterator[None]:
        gateway = app.state.gateway = make()
        await gateway.services.start()
        await gateway.part(EmergencyLane).start()
        outage = Path(settings.lifeline_dir, "outage")
        write_pages = partial(write_outage_pages, outage, gateway.portals)
        background_tasks = [
            asyncio.create_task(gateway.part(SharedRates).run()),
            asyncio.create_task(gateway.part(SiteContextCache).preload(write_pages)),
            asyncio.create_task(heartbeat_of(gateway).run()),
            asyncio.create_task(resend_after_restore(gateway.part(EmergencyLane), gateway.objects)),
        ]
        yield
        for task in background_tasks:
            task.cancel()
        await gateway.part(EmergencyLane).stop()
        await gateway.services.stop()
        await asyncio.to_thread(tracing.stop)  # uvicorn ends the process by re-raising SIGTERM

    app = FastAPI(
        title="Entreprenørportalen",
        version="1",
        lifespan=lifespan,
        docs_url=None,
        redoc_url=None,
        openapi_url=None,
        redirect_slashes=False,
        # FastAPI's own telemetry records raw paths, which contain secret links; Observe traces.
        telemetry={"tracing": False, "metrics": False, "logs": False, "auto_configure": False},
    )
    add_routes(app)
    describe(app)
    app.router.middleware_stack = SegmentDispatcher(app.router)
    for failure in FAILURES:
        app.add_exception_handler(failure, error_response)
    app.add_middleware(ReleaseAdmission)  # the middleware added last is the outermost
    app.add_middleware(HeadOfGet)
    app.add_middleware(BodyLimit)
    app.add_middleware(Hosts, settings=settings)
    app.add_middleware(DelayRefusals)
    app.add_middleware(
        SecurityHeaders,
        production=settings.environment == "production",
        map_tiles_from=settings.map_tiles.origin,
    )
    app.add_middleware(Observe)
    return app
