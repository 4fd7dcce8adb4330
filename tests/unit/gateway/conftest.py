"""Fixtures that run the gateway application on a fake RPC client."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable
from datetime import datetime
from pathlib import Path
from typing import Any, get_args
from unittest.mock import AsyncMock

import pytest
from fastapi import FastAPI
from httpx import ASGITransport, AsyncClient

from gateway.app import build_app, build_gateway
from gateway.platform.addresses.kartverket import Kartverket
from gateway.platform.addresses.models import AddressAnswer
from gateway.settings import GatewaySettings
from gateway.ui import case_type
from services.chassis import clock
from services.identity.contract.types.enums import StaffRole
from services.identity.contract.types.utilities import Utilities, UtilityView
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, SIGRID, by_cookie

VESTVIK = UtilityView(
    utility="vestvik",
    name="Vestvik vatn og avløp",
    short_name="Vestvik VA",
    duty_phone="+4712345680",
    contractor_url="http://vestvik.localhost:8000",
    operator_url="http://operator.vestvik.localhost:8000",
)
"""A second utility with its own host names."""


NOBODY_THERE = "http://127.0.0.1:9"
_described: dict[str, dict[str, Any]] = {}
"""Cache of the OpenAPI document, which takes seconds to build and is the same in every test."""


@pytest.fixture
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture
def bus() -> Bus:
    case_type._cache.clear()
    return Bus()


@pytest.fixture
def settings(tmp_path: Path) -> GatewaySettings:
    return GatewaySettings(
        environment="sandbox",
        public_url="http://localhost:8000",
        operator_url="http://operator.localhost:8000",
        upload_key="upload-key",
        object_store=f"folder:{tmp_path / 'objects'}",
        spool_dir=str(tmp_path / "spool"),
        lifeline_dir=str(tmp_path),
        duty_phone_shown="+4712345678",
        twilio_account_sid="AC1",
        twilio_auth_token="twilio-token",
        twilio_base_url=NOBODY_THERE,
        addresses_url=NOBODY_THERE,
        refusals_at_once=10_000,
    )


@pytest.fixture
async def app(settings: GatewaySettings, bus: Bus) -> AsyncIterator[FastAPI]:
    app = build_app(settings, lambda: build_gateway(settings, bus))  # type: ignore[arg-type]  # fake RPC client
    async with app.router.lifespan_context(app):
        app.state.gateway.portals.learn(Utilities(items=[VESTVIK]))
        app.openapi_schema = _described.get("api")
        yield app
    if app.openapi_schema:
        _described["api"] = app.openapi_schema


@pytest.fixture
async def client(app: FastAPI) -> AsyncIterator[AsyncClient]:
    """A client of the contractor portal."""
    transport = ASGITransport(app)
    async with AsyncClient(transport=transport, base_url="http://localhost:8000") as client:
        yield client


@pytest.fixture
async def staff_client(app: FastAPI) -> AsyncIterator[AsyncClient]:
    """A client of the operator portal."""
    transport = ASGITransport(app)
    base_url = "http://operator.localhost:8000"
    async with AsyncClient(transport=transport, base_url=base_url) as client:
        yield client


@pytest.fixture
def as_firm(client: AsyncClient, bus: Bus) -> AsyncClient:
    """A browser in which Kari is logged in."""
    bus.open_session("kari", KARI)
    client.headers.update(by_cookie("kari"))
    return client


@pytest.fixture
def as_staff(staff_client: AsyncClient, bus: Bus) -> AsyncClient:
    """A browser in which Sigrid is logged in, with every role."""
    roles = frozenset(get_args(StaffRole))
    bus.open_session("every-role", SIGRID.model_copy(update={"roles": roles}), "operator")
    staff_client.headers.update(by_cookie("every-role"))
    return staff_client


@pytest.fixture
def set_clock(monkeypatch: pytest.MonkeyPatch) -> Callable[[datetime], None]:
    """A function that stops the clock at a given time."""
    return lambda at: monkeypatch.setattr(clock, "now", lambda: at)


@pytest.fixture
def register(monkeypatch: pytest.MonkeyPatch) -> AsyncMock:
    """Kartverket's address search, which finds nothing unless the test sets `return_value`."""
    find = AsyncMock(return_value=AddressAnswer(source="kartverket"))
    monkeypatch.setattr(Kartverket, "find", find)
    return find
