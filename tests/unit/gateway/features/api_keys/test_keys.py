"""API keys at the gateway: scopes and rate limits."""

from __future__ import annotations

from itertools import cycle
from typing import get_args

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session.access import access_of
from services.chassis import clock
from services.identity.contract.events.sessions import SessionEnded
from services.identity.contract.operations.api_keys import CheckApiKey
from services.identity.contract.types.api_keys import ApiScope
from tests.support.scopes import SCOPE_OF
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_token
from tests.unit.gateway.test_routes import api_routes

pytestmark = pytest.mark.anyio
ERP = KARI.model_copy(
    update={
        "user_id": "key-1",
        "name": "Rørbok ERP",
        "session_id": "key-1",
        "roles": frozenset({"applicant"}),
    }
)
KEY = by_token("epk_erp")


@pytest.fixture(autouse=True)
def _the_erp(bus: Bus) -> None:
    bus.make_key("epk_erp", ERP, *get_args(ApiScope))


def test_every_scope_has_routes() -> None:
    assert set(SCOPE_OF.values()) == set(get_args(ApiScope))


async def test_no_scope_covers_users_second_factors_or_api_keys() -> None:
    """These routes would let a key escalate its own privileges."""
    forbidden = ("/me/", "/sessions", "/users", "/invitations", "/api-keys", "/operator")
    assert [name for name in SCOPE_OF if any(part in f"{name}/" for part in forbidden)] == []


async def test_route_without_a_scope_is_closed_to_every_key(
    app: FastAPI, client: AsyncClient, bus: Bus
) -> None:
    another = ERP.model_copy(update={"user_id": "key-2", "session_id": "key-2"})
    bus.make_key("epk_other", another, *get_args(ApiScope))
    keys = cycle((KEY, by_token("epk_other")))  # the routes outnumber one key's burst limit
    for name, route in api_routes(app):
        access = access_of(route.dependant)[0]
        if name in SCOPE_OF or access.audience == "public" or access.portal == "operator":
            continue
        method, _, path = name.partition(" ")
        for param in route.param_convertors:
            path = path.replace(f"{{{param}}}", "1")
        answer = await client.request(method, path, headers=next(keys))
        assert (
            name,
            answer.status_code,
            answer.json()["code"] in ("ScopeMissing", "RoleMissing"),
        ) == (name, 403, True)


async def test_route_requires_its_scope(bus: Bus, client: AsyncClient) -> None:
    for name, needed in SCOPE_OF.items():
        held = [scope for scope in get_args(ApiScope) if scope != needed]
        secret = f"epk_{name}"
        bus.make_key(secret, ERP.model_copy(update={"session_id": name}), *held)
        method, _, path = name.partition(" ")
        answer = await client.request(
            method, path.replace("{", "").replace("}", ""), headers=by_token(secret)
        )
        problem = answer.json()
        assert (name, answer.status_code, problem["facts"]) == (name, 403, {"needs": needed})
        assert problem["title"] == "Nøkkelen gir ikke lov til dette."


async def test_a_key_is_unknown_on_the_operator_portal(
    client: AsyncClient, staff_client: AsyncClient
) -> None:
    assert (await staff_client.get("/api/v1/operator/firms", headers=KEY)).status_code == 401
    assert (await staff_client.get("/api/v1/cases", headers=KEY)).status_code == 401
    assert (await client.get("/api/v1/operator/firms", headers=KEY)).status_code == 404


async def test_key_in_a_cookie_is_ignored(client: AsyncClient, bus: Bus) -> None:
    headers = {"Cookie": "__Host-session=epk_erp"}
    assert (await client.get("/api/v1/cases", headers=headers)).status_code == 401
    assert bus.of(CheckApiKey) == []


async def test_a_key_cannot_hide_its_use_as_a_background_request(
    client: AsyncClient, bus: Bus
) -> None:
    await client.get("/api/v1/cases", headers={**KEY, "X-Unattended": "1"})
    assert [asked.request.caller.address for asked in bus.of(CheckApiKey)] == ["127.0.0.1"]


async def test_pages_are_closed_to_keys(client: AsyncClient) -> None:
    for path in ("/saker", "/min-side", "/foretak/api-nokler"):
        assert (await client.get(path, headers=KEY)).status_code == 403


async def test_rate_limited_key_gets_retry_after(
    client: AsyncClient, bus: Bus, monkeypatch: pytest.MonkeyPatch
) -> None:
    moment = [clock.monotonic()]
    monkeypatch.setattr(clock, "monotonic", lambda: moment[0])
    bus.make_key("epk_other", ERP.model_copy(update={"session_id": "key-2"}), "cases:read")
    output = [(await client.get("/api/v1/me", headers=KEY)).status_code for _ in range(61)]
    assert output == [403] * 60 + [429]
    refused = await client.get("/api/v1/me", headers=KEY)
    assert (refused.status_code, refused.headers["retry-after"]) == (429, "1")
    other = await client.get("/api/v1/me", headers=by_token("epk_other"))
    assert other.status_code == 403
    moment[0] += 1
    assert (await client.get("/api/v1/me", headers=KEY)).status_code == 403


async def test_revocation_event_evicts_the_cached_key(client: AsyncClient, bus: Bus) -> None:
    assert (await client.get("/api/v1/me", headers=KEY)).status_code == 403
    bus.answer(CheckApiKey, RemoteRefusal("SessionEnded", "unauthenticated"))
    bus.deliver(
        SessionEnded(person_id="key-1", session_id="key-1", portal="contractor", why="key_revoked")
    )
    assert (await client.get("/api/v1/me", headers=KEY)).status_code == 401


async def test_openapi_documents_the_scope_of_each_operation(client: AsyncClient) -> None:
    document = (await client.get("/api/v1/openapi.json")).json()
    assert document["components"]["securitySchemes"]["key"]["bearerFormat"] == "epk_..."
    reported = {
        f"{method.upper()} {path}": operation["x-key-scope"]
        for path, methods in document["paths"].items()
        for method, operation in methods.items()
        if "x-key-scope" in operation
    }
    assert reported == SCOPE_OF
