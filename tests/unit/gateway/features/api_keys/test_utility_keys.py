"""The routes that the utility's own API keys may call."""

from __future__ import annotations

from typing import get_args

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session.access import access_of
from services.cases.contract.operations.as_built import GetAsBuiltBasis
from services.chassis.messages import Actor
from services.identity.contract.types.api_keys import UtilityScope
from tests.support.scopes import UTILITY_SCOPE_OF
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import by_token
from tests.unit.gateway.test_routes import api_routes

pytestmark = pytest.mark.anyio


def key_with(bus: Bus, name: str, *scopes: UtilityScope) -> dict[str, str]:
    """Return the headers of a new key whose roles pass every role check."""
    roles = frozenset({"administrator", "caseworker", "webhook_manager"})
    actor = Actor(audience="operator", utility="fjordby", session_id=name, roles=roles)
    bus.make_key(f"epk_{name}", actor, *scopes)
    return by_token(f"epk_{name}")


def test_no_scope_changes_a_case() -> None:
    assert set(UTILITY_SCOPE_OF.values()) == set(get_args(UtilityScope))
    writes = [name for name in UTILITY_SCOPE_OF if not name.startswith("GET ")]
    assert [name for name in writes if "/webhooks" not in name] == [
        "POST /api/v1/operator/meters",
        "DELETE /api/v1/operator/meters/{number}/facts/{fact_id}",
        "POST /api/v1/operator/meter-exports",
        "POST /api/v1/operator/meters/import",
    ]


async def test_every_staff_route_needs_its_scope_or_is_closed(
    app: FastAPI, staff_client: AsyncClient, bus: Bus
) -> None:
    for name, route in api_routes(app):
        access = access_of(route.dependant)[0]
        if access.audience in ("public", "contractor"):
            continue
        needed = UTILITY_SCOPE_OF.get(name, "")
        key = key_with(bus, name, *(each for each in get_args(UtilityScope) if each != needed))
        method, _, path = name.partition(" ")
        path = path.replace("{", "").replace("}", "")
        problem = (await staff_client.request(method, path, headers=key)).json()
        assert (name, problem["code"], problem["facts"]) == (
            name,
            "ScopeMissing",
            {"needs": needed},
        )


async def test_key_is_unknown_on_the_contractor_portal(client: AsyncClient, bus: Bus) -> None:
    key = key_with(bus, "gis", "cases:read")
    assert (await client.get("/api/v1/cases", headers=key)).status_code == 401


@pytest.mark.parametrize(
    ("roles", "code"),
    [({"document_reader"}, "ScopeMissing"), ({"document_reader", "case_reader"}, "CaseNotFound")],
)
async def test_a_survey_comparison_also_needs_access_to_cases(staff_client, bus, roles, code):
    bus.make_key(
        "epk_gis", Actor(audience="operator", utility="fjordby", roles=roles), "documents:read"
    )
    bus.answer(GetAsBuiltBasis, RemoteRefusal("CaseNotFound", "not_found"))
    answer = await staff_client.get(
        "/api/v1/cases/c1/survey-comparison", headers=by_token("epk_gis")
    )
    assert answer.json()["code"] == code


async def test_a_scope_opens_no_page(staff_client, bus):
    key = key_with(bus, "billing", *get_args(UtilityScope))
    assert (await staff_client.get("/malere", headers=key)).status_code == 403
