"""The register stand-ins and the portal's address searches against the vendors' OpenAPI files.

The files are not in the repository. docs/testing.md says where to get them for `VENDOR_OPENAPI`.
"""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import pytest
from jsonschema import Draft4Validator

from deploy.sandbox import registry_firms
from gateway.platform.addresses import kartverket
from gateway.platform.addresses.models import AddressQuery

from .outside import Sandbox


def description(name: str) -> dict[str, Any]:
    path = Path(os.environ.get("VENDOR_OPENAPI", "")) / name
    if "VENDOR_OPENAPI" not in os.environ or not path.exists():
        pytest.skip(f"VENDOR_OPENAPI names no folder with {name}")
    return dict(json.loads(path.read_text()))


def without_nulls(value: Any) -> Any:
    """Remove null values recursively before validation.

    Swagger 2 cannot mark a field as nullable, but most are in Kartverket's source code.
    """
    if isinstance(value, dict):
        return {name: without_nulls(each) for name, each in value.items() if each is not None}
    return [without_nulls(each) for each in value] if isinstance(value, list) else value


@pytest.mark.parametrize(
    "query",
    [
        AddressQuery(q="Eksempelveien"),
        AddressQuery(kommunenr="4601", gnr=164, bnr=500),
        AddressQuery(lat=60.3921, lon=5.3243, radius=1000),
    ],
    ids=["words", "cadastral", "point"],
)
def test_an_address_search_and_its_response(sandbox: Sandbox, query: AddressQuery) -> None:
    spec = description("kartverket-adresser.json")
    path, parameters = kartverket._search(query)
    parameters |= kartverket.COMMON_PARAMETERS
    operation = spec["paths"][f"/{path}"]["get"]
    declared = operation["parameters"]
    allowed = {
        "properties": {each["name"]: {"type": each["type"]} for each in declared},
        "required": [each["name"] for each in declared if each.get("required")],
        "additionalProperties": False,
    }
    Draft4Validator(allowed).validate(parameters)

    found = sandbox.http.get(f"/adresser/v1/{path}", params=parameters).json()
    assert found["adresser"]
    closed = {
        name: schema | {"additionalProperties": False}
        for name, schema in spec["definitions"].items()
    }
    schema = operation["responses"]["200"]["schema"] | {"definitions": closed}
    Draft4Validator(schema).validate(without_nulls(found))


def test_every_firm_and_status(sandbox: Sandbox) -> None:
    spec = description("enhetsregisteret.json")
    responses = spec["paths"]["/enheter/{organisasjonsnummer}"]["get"]["responses"]
    schema = responses["200"]["content"]["application/json"]["schema"]
    validator = Draft4Validator(schema | {"components": spec["components"]})
    register, statuses = registry_firms.load(), set()
    for orgnr in (*register.units, *register.subunits, *register.gone):
        response = sandbox.http.get(f"/enhetsregisteret/api/enheter/{orgnr}")
        statuses.add(str(response.status_code))
        if response.status_code == 200:
            validator.validate(response.json())
    assert statuses == responses.keys() - {"default"}
