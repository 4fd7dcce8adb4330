"""The journeys' fixtures, for the small demo on the in-process portal."""

from __future__ import annotations

from contextlib import ExitStack, contextmanager
from dataclasses import dataclass

import httpx
import pytest

from deploy.local import seed
from deploy.local.demo.world import read_world
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.write_letters import typeset_next_receipt, write_next_letter
from services.identity.people.actors import signer
from tests.journeys import sessions
from tests.journeys.conftest import firm_admin, other_firm, staff
from tests.journeys.visitor import Visitor
from tests.storage.lives.portal import Portal, running_portal

__all__ = ["firm_admin", "other_firm", "staff"]


class Direct(httpx.BaseTransport):
    """Sends a request to the gateway, and finishes the background work of each write."""

    def __init__(self, portal):
        self._portal = portal

    def handle_request(self, request):
        # The work follows each call, since a request may wait for a file's inspection.
        self._portal.after_call = None if request.method == "GET" else self.settle
        response = self._portal.send(request)
        return httpx.Response(
            response.status_code,
            headers=response.headers,
            stream=httpx.ByteStream(response.content),
        )

    def settle(self, service):
        self._portal.deliver(service)
        if service in ("cases", "documents"):
            for step in (inspect_next_file, write_next_letter, typeset_next_receipt):
                self._portal.work(step)
            self._portal.sweep("register_entries")


@dataclass
class Codes:
    """Reads one-time codes from identity's events, since nothing is sent."""

    portal: Portal

    @contextmanager
    def code_to(self, _mobile):
        issued = []
        yield lambda: issued[0] if issued else self.portal.last_code()
        issued.append(self.portal.last_code())


@pytest.fixture(scope="package")
def small_demo(databases, tmp_path_factory):
    with running_portal(databases, tmp_path_factory.mktemp("journeys")) as portal:
        portal.after_call = portal.deliver
        portal.run(seed.load(seed.Seed(portal.rpc, signer()), read_world()))
        portal.save()
        yield portal


@pytest.fixture(scope="module")
def local_portal(small_demo):
    small_demo.restore()
    yield small_demo
    sessions.clear()


@pytest.fixture
def phones(local_portal):
    return Codes(local_portal)


@pytest.fixture
def new_client(database_server, local_portal, phones):
    with ExitStack() as stack:

        def create_client(portal="contractor", language="nb"):
            given = {"transport": Direct(local_portal), "phones": phones}
            return stack.enter_context(Visitor(database_server, portal, language, **given))

        yield create_client
