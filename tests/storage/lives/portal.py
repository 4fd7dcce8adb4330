"""The gateway and the four services in one process, each service on its own database.

Calls and events go straight to their handlers, as in the other storage tests, so a step has had all
its effects when it returns. The journeys cover the broker.
"""

from __future__ import annotations

import asyncio
import itertools
import math
import os
import shutil
from collections import defaultdict
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from importlib import import_module

import httpx
import pytest
from sqlalchemy import create_engine
from sqlalchemy.orm import sessionmaker

from gateway.app import build_app, build_gateway
from gateway.platform.rpc.services import Services
from gateway.settings import GatewaySettings, gateway_settings
from services.cases.store.case_types import clear_newest_cache
from services.chassis.clock import OSLO
from services.chassis.db import transaction
from services.chassis.messages import Actor, Envelope
from services.chassis.seal import unseal
from services.chassis.settings import settings
from services.chassis.transport.calls import Call
from services.chassis.transport.specs import (
    ListenerSpec,
    OperationSpec,
    StartSpec,
    SweepSpec,
    declared,
    service_class,
)
from services.chassis.transport.topology import SERVICES
from services.chassis.transport.unit_of_work import UnitOfWork
from services.documents.settings import documents_settings
from services.documents.store.files import objects
from services.identity.settings import identity_settings
from tests.storage.auditing import audited
from tests.support.attentive import attentively
from tests.support.markers import tables_matching
from tests.support.prepared_data import RESTORE, SAVE
from tests.support.virus_scanner import VirusScanner

START = datetime(2027, 1, 4, 9, tzinfo=OSLO)
"""A Monday morning."""
CACHED = (gateway_settings, identity_settings, documents_settings, objects)


def run_audited(spec, request, work, run=OperationSpec.run):
    with audited(request, work):
        return run(spec, request, work)


class DirectCalls(Services):
    """The gateway's RPC client, without the broker."""

    connected = True

    def __init__(self, portal):
        super().__init__("")
        self._portal = portal
        self.presence.ensure = lambda _service: asyncio.sleep(0)

    async def _exchange(self, service, operation, body, headers, _seconds):
        call = Call(
            operation, body.encode(), "", "", math.inf, "", headers["x-token"], headers["x-key"]
        )
        self._portal.current = service
        self._portal.called.add(service)
        reply = getattr(self._portal.services[service], operation)(call).encode()
        if self._portal.after_call:
            self._portal.after_call(service)
        return reply

    def deliver(self, envelope):
        for listener in self._subscription.on_event:
            listener(envelope)


class Portal:
    def __init__(self, databases, patch, folder, scanner):
        self._patch, self._owners, self._engines = patch, {}, {}
        self.services, self.events, self.called = {}, [], set()
        self.after_call = None  # a function of the called service's name
        self.paused = set()  # the services whose relay publishes nothing
        self._listeners, self._sweeps, self._keys = defaultdict(list), {}, itertools.count()
        for name, value in databases.environment("gateway").items():
            patch.setenv(name, value)
        for service in SERVICES:
            self._add(service, databases.enter(service, patch))
        self._objects = folder / "objects"
        self._objects.mkdir()
        own = {
            "OBJECT_STORE": f"folder:{self._objects}",
            "ARCHIVE": f"folder:{folder}",
            "STAGING_DIR": f"{folder}/staging",
            "SPOOL_DIR": f"{folder}/spool",
            "LIFELINE_DIR": str(folder),
            "VIRUS_SCANNER": scanner.address,
        }
        limits = [
            x for x in GatewaySettings.model_fields if x.endswith(("minute", "once", "burst"))
        ]
        for name, value in (own | dict.fromkeys(limits, "10000000")).items():
            patch.setenv(name.upper(), value)
        for cached in CACHED:
            cached.cache_clear()
        makers = {x: sessionmaker(self._engines[x], expire_on_commit=False) for x in SERVICES}
        patch.setattr(transaction, "engine", lambda: self._engines[self.current])
        patch.setattr(transaction, "sessions", lambda: makers[self.current])
        patch.setattr(OperationSpec, "run", run_audited)
        patch.setattr("gateway.edge.observe.log.info", lambda *_, **__: None)  # the access log
        self._loop = asyncio.new_event_loop()
        self._app = build_app(gateway_settings(), lambda: None)
        self._http = httpx.ASGITransport(self._app)
        self._start()

    def _add(self, service, url):
        self._engines[service] = transaction.engine.__wrapped__()
        self._owners[service] = create_engine(url)
        declaration = service_class(import_module(f"services.{service}.service"))
        self.services[service] = declaration()
        for spec in declared(declaration, ListenerSpec):
            self._listeners[spec.event.type_name()].append((service, spec))
        self._sweeps |= {spec.name: (service, spec) for spec in declared(declaration, SweepSpec)}
        self.start_service(service)

    def start_service(self, service):
        self.current = service
        for spec in declared(type(self.services[service]), StartSpec):
            with transaction.begin(Actor.system(service)) as work:
                spec.run(work)

    def _start(self):
        """Begin with empty caches."""
        self.set_clock(START)
        self.events.clear()
        self.paused.clear()
        self.restart()

    def restart(self):
        self._objects.with_name("portals.json").unlink(missing_ok=True)
        for service in self.services.values():
            service.unit_of_work = UnitOfWork()
            service.unit_of_work.setup()
        self.rpc = DirectCalls(self)
        self._app.state.gateway = build_gateway(gateway_settings(), self.rpc)

    def close(self):
        for service in SERVICES:
            self.sql(service, "DROP SCHEMA IF EXISTS prepared CASCADE")
            self._engines[service].dispose()
            self._owners[service].dispose()
        self._loop.close()
        for cached in (*CACHED, settings):
            cached.cache_clear()

    def set_clock(self, instant):
        self._patch.setenv("CLOCK_OFFSET", str((instant - datetime.now(UTC)).total_seconds()))

    def save(self):
        shutil.copytree(self._objects, f"{self._objects}.prepared")
        for service in SERVICES:
            self.sql(
                service,
                f"TRUNCATE outbox, idempotency; CREATE SCHEMA prepared; {SAVE}",
            )

    def restore(self):
        shutil.rmtree(self._objects)
        shutil.copytree(f"{self._objects}.prepared", self._objects)
        for service in SERVICES:
            self.sql(service, f"SET LOCAL session_replication_role = replica; {RESTORE}")
        clear_newest_cache()
        self._start()
        self.set_clock(START + timedelta(minutes=2))

    def owner(self, service):
        return self._owners[service]

    def sql(self, service, statement):
        with self._owners[service].begin() as connection:
            result = connection.exec_driver_sql(statement.replace("%", "%%"))
            return result.all() if result.returns_rows else None

    def tables_with(self, pattern):
        return {
            f"{name}.{table}"
            for name, owner in self._owners.items()
            for table in tables_matching(owner, pattern)
        }

    @property
    def engines(self):
        return self._engines.values()

    @property
    def routes(self):
        return self._app.routes

    def run(self, coroutine):
        return self._loop.run_until_complete(coroutine)

    def get(self, url, headers):
        return self.send(httpx.Request("GET", url, headers=headers))

    def send(self, request):
        async def fetch():
            response = await self._http.handle_async_request(request)
            await response.aread()
            return response

        request.read()
        self.called.clear()
        return self.run(fetch())

    def last_code(self):
        """Return the newest one-time code that identity has issued."""
        *_, sealed = (x.data["sealed_code"] for x in self.events if "sealed_code" in x.data)
        return unseal(sealed, os.environ["SEAL_PRIVATE_KEY"])

    def call(self, request, token=""):
        """Like `call_as_is`, as a user who has just loaded the page."""
        self.current = request.served_by()
        return attentively(request, lambda request: self.call_as_is(request, token))

    def call_as_is(self, request, token=""):
        """Return the reply, when a command's events have been handled. Raises RemoteRefusal."""
        reply = self.run(self.rpc.call(request, token=token, key=str(next(self._keys))))
        if request.mutates:
            self.deliver(request.served_by())
        return reply

    def sweep(self, name):
        service, spec = self._sweeps[name]
        self.current = service
        with transaction.begin(Actor.system(service)) as work:
            count = spec.run(work)
        if count:
            self.deliver(service)
        return count

    def work(self, step, service="documents"):
        """Run a worker of the service, by default the inspector's, until it is idle."""
        self.current = service
        while step():
            self.deliver(service)
            self.current = service

    def deliver(self, source):
        """Handle the service's waiting events, and those that they cause."""
        if source in self.paused:
            return
        waiting = "UPDATE outbox SET published_at = at WHERE published_at IS NULL RETURNING *"
        publishers = set()
        for row in sorted(self.sql(source, waiting), key=lambda row: row.sequence):
            envelope = Envelope(source=source, **row._asdict())
            self.events.append(envelope)
            self._loop.call_soon(self.rpc.deliver, envelope)
            for service, spec in self._listeners[envelope.type]:
                self.current = service
                with transaction.begin(Actor.system(service, row.utility), cause=envelope) as work:
                    spec.run(spec.event.model_validate(row.data), work)
                    publishers |= {service} if work.pending.events else set()
        for service in sorted(publishers):
            self.deliver(service)


@contextmanager
def running_portal(databases, folder):
    """Yield an empty portal with a virus scanner of its own."""
    with closing(VirusScanner()) as scanner, pytest.MonkeyPatch.context() as patch:
        scanner.start()
        with closing(Portal(databases, patch, folder, scanner)) as portal:
            yield portal
