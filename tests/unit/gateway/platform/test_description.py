"""The description of the API is whole and true: a client made from it works."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import httpx
import pytest
from fastapi import FastAPI
from fastapi.dependencies.models import Dependant
from httpx import AsyncClient

from gateway.platform.api.description import ADDRESS, openapi
from gateway.platform.api.json_types import STRICT_JSON
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.types.catalogue import Catalogue
from tests.support.described import Described
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import REPORT
from tests.unit.gateway.people import KARI, by_token
from tests.unit.gateway.test_routes import api_routes

pytestmark = pytest.mark.anyio


def parts(node: Any) -> Iterator[dict[str, Any]]:
    """Every object of the document, from the outside in."""
    if isinstance(node, dict):
        yield node
    for inner in (
        node.values() if isinstance(node, dict) else node if isinstance(node, list) else ()
    ):
        yield from parts(inner)


def responses(app: FastAPI) -> Iterator[tuple[str, dict[str, Any]]]:
    """Every answer that is no problem, by operation and status."""
    for operations in openapi(app)["paths"].values():
        for operation in operations.values():
            for status, response in operation["responses"].items():
                if status.startswith("2"):
                    yield f"{operation['operationId']} {status}", response


async def test_whatever_is_referred_to_is_there(app: FastAPI) -> None:
    document = openapi(app)
    schemas = {f"#/components/schemas/{name}" for name in document["components"]["schemas"]}
    asked = {part["$ref"] for part in parts(document) if isinstance(part.get("$ref"), str)}
    assert asked - schemas == set()


async def test_no_two_schemas_have_the_same_name(app: FastAPI) -> None:
    """Else FastAPI puts the module before the name, and client generators leave both out."""
    assert [name for name in openapi(app)["components"]["schemas"] if "__" in name] == []


async def test_an_answer_without_a_body_is_described_as_empty(app: FastAPI) -> None:
    vague = [
        name
        for name, response in responses(app)
        if response.get("content", {}).get("application/json") == {"schema": {}}
    ]
    assert vague == []


async def test_a_document_has_the_type_of_its_own_file(app: FastAPI) -> None:
    said = {name: list(answer.get("content", {})) for name, answer in responses(app)}
    assert said["read_document 200"] == said["read_document 206"] == ["*/*"]


async def test_a_number_is_a_number_and_a_boolean_a_boolean(client: AsyncClient, bus: Bus) -> None:
    bus.open_session("kari", KARI)
    place = {"lat": 59.9, "lon": False}
    sent = {
        "/api/v1/emergencies": (REPORT | {"place": place}, "place.lon", "float_type"),
        "/api/v1/saved-views": (
            {"name": "Mine", "filters": {"shared": 0}},
            "filters.shared",
            "bool_type",
        ),
    }
    for path, (body, field, code) in sent.items():
        answer = await client.post(path, json=body, headers=by_token("kari"))
        assert answer.status_code == 422, answer.text
        assert [(e["field"], e["code"]) for e in answer.json()["errors"]] == [(field, code)]


async def test_a_body_of_another_type_is_refused(client: AsyncClient) -> None:
    headers = {"Content-Type": "text/plain"}
    answer = await client.post("/api/v1/sessions", content=b'{"email": "x"}', headers=headers)
    assert answer.status_code == 422, answer.text


async def test_every_body_is_read_with_the_types_of_json(app: FastAPI) -> None:
    lax = [
        f"{name} {field.name}"
        for name, route in api_routes(app)
        for field in bodies(route.dependant)
        if STRICT_JSON not in field.field_info.metadata
    ]
    assert lax == []


def bodies(dependant: Dependant) -> Iterator[Any]:
    """What a route reads of its body, its dependencies' included."""
    yield from dependant.body_params
    for inner in dependant.dependencies:
        yield from bodies(inner)


async def test_an_answer_other_than_described_is_found(client: AsyncClient, bus: Bus) -> None:
    described = Described((await client.get(ADDRESS)).json())
    bus.answer(ListCaseTypes, Catalogue(items=[]))
    answer = await client.get("/api/v1/catalogue")
    assert described.faults(answer) == []
    assert described.faults(await client.get("/api/v1/nothing")) == []
    planted = httpx.Response(200, json={"items": [{}]}, request=answer.request)
    assert len(described.faults(planted)) == 1
    undescribed = httpx.Response(207, request=answer.request)
    assert described.faults(undescribed) == ["GET /api/v1/catalogue 207: not described"]
