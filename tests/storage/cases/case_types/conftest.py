"""Runs the gateway's form editor against the cases service's operations and database."""

from __future__ import annotations

from typing import Any

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations import publishing, rules, type_drafts
from services.cases.contract.operations.case_rules import ListCaseRules
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.chassis.messages import Refusal, Request
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.types.trades import ListedProfession, QualificationType, Trades
from tests.storage.cases.case_types.editor import Editor
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import ADMINISTRATOR
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.conftest import anyio_backend, app, bus, settings, staff_client
from tests.unit.gateway.people import SIGRID, by_cookie

__all__ = ["anyio_backend", "app", "bus", "settings", "staff_client"]
TRADES = Trades(
    professions=[
        ListedProfession(code="rorlegger", title={"nb": "Rørlegger", "en": "Plumber"}),
        ListedProfession(code="entreprenor", title={"nb": "Entreprenør"}),
    ],
    qualifications=[QualificationType(code="adk1", title={"nb": "ADK1"}, personal=True)],
)
REQUESTS = (
    type_drafts.ListTypeDrafts,
    type_drafts.GetSharedParts,
    type_drafts.GetTypeDraft,
    type_drafts.ExportTypeDraft,
    type_drafts.StartTypeDraft,
    type_drafts.SaveTypeDraft,
    type_drafts.DiscardTypeDraft,
    type_drafts.TryTypeDraft,
    type_drafts.PublishTypeDraft,
    publishing.ListTypeVersions,
    publishing.CheckTypeVersion,
    publishing.GetTypeSource,
    rules.GetRules,
    ListCaseRules,
    ListCaseTypes,
)


@pytest.fixture
def editor(driver: Driver, bus: Bus, staff_client: AsyncClient) -> Editor:
    """An administrator whose requests and replies pass through JSON, as they do over the broker."""

    def serve(request: Request[Any]) -> Any:
        try:
            reply = driver.request(
                request.model_validate_json(request.model_dump_json()), ADMINISTRATOR
            )
        except Refusal as refusal:
            return RemoteRefusal(refusal.code, refusal.kind, errors=refusal.errors)
        return reply.model_validate_json(reply.model_dump_json())

    for request in REQUESTS:
        bus.answer(request, serve)
    bus.answer(ListTrades, TRADES)
    roles = {"roles": frozenset({"administrator"})}
    bus.open_session("anna", SIGRID.model_copy(update=roles), "operator")
    staff_client.headers.update(by_cookie("anna"))
    return Editor(staff_client)
