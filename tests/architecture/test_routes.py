"""Every gateway route requires a session or is listed in public_routes.yaml."""

from __future__ import annotations

import pytest
import yaml
from fastapi import APIRouter, FastAPI

from gateway.platform.session.access import Public, SignedIn
from gateway.routes import add_routes
from tests.architecture.checks.routes import stale, unguarded_routes
from tests.architecture.checks.sources import ROOT
from tests.architecture.verdict import none_of


@pytest.fixture(scope="module")
def gateway() -> FastAPI:
    """Return an app with the gateway's routes and no backends."""
    app = FastAPI(docs_url=None, redoc_url=None, openapi_url=None)
    add_routes(app)
    return app


@pytest.fixture(scope="module")
def listed() -> frozenset[str]:
    """Return the listed public routes, checking that each group has a reason."""
    groups = yaml.safe_load((ROOT / "tests/architecture/public_routes.yaml").read_text("utf-8"))
    assert all(group["why"] for group in groups)
    return frozenset(route for group in groups for route in group["routes"])


def test_every_route_is_guarded_or_listed(gateway: FastAPI, listed: frozenset[str]) -> None:
    none_of(unguarded_routes(gateway.router.routes, listed))


def test_public_route_list_has_no_stale_entries(gateway: FastAPI, listed: frozenset[str]) -> None:
    none_of(stale(gateway.router.routes, listed))


@pytest.fixture
def planted() -> APIRouter:
    """Return routes with each kind of access declaration, some in a nested router."""
    outer, inner = APIRouter(), APIRouter(prefix="/inner")

    @outer.get("/unguarded")
    async def unguarded() -> None: ...

    @inner.get("/open")
    async def open_to_all(caller: Public) -> None: ...

    @inner.get("/mine")
    async def mine(caller: SignedIn) -> None: ...

    @inner.get("/both")
    async def both(one: Public, other: SignedIn) -> None: ...

    outer.include_router(inner, prefix="/outer")
    return outer


def test_an_open_route_is_found(planted: APIRouter) -> None:
    assert unguarded_routes(planted.routes, {"GET /outer/inner/open"}) == [
        "GET /unguarded: open to anybody and not listed",
        "GET /outer/inner/both: names 2 audiences",
    ]


def test_stale_public_route_entry_is_detected(planted: APIRouter) -> None:
    assert stale(planted.routes, {"GET /outer/inner/mine", "GET /gone"}) == [
        "GET /gone: listed, not an open route",
        "GET /outer/inner/mine: listed, not an open route",
    ]
