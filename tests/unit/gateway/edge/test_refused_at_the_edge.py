"""Error responses that the gateway produces itself."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal, ServiceUnavailable
from services.cases.contract.operations.catalogue import ListCaseTypes
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, SIGRID, by_token

pytestmark = pytest.mark.anyio


async def code(client: AsyncClient, path: str, **headers: str) -> tuple[int, str]:
    """Return the HTTP status and error code of a GET request."""
    answer = await client.get(path, headers=headers)
    return answer.status_code, answer.json()["code"]


async def test_anonymous_client_must_sign_in(client: AsyncClient) -> None:
    assert await code(client, "/api/v1/cases") == (401, "SignInNeeded")


async def test_forbidden_response_names_the_missing_role(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("sigrid", SIGRID, "operator")
    answer = await staff_client.get("/api/v1/operator/deliveries", headers=by_token("sigrid"))
    assert (answer.status_code, answer.json()["code"]) == (403, "RoleMissing")
    assert answer.json()["facts"]["needs"] == ["administrator"]


async def test_invalid_idempotency_key_is_a_malformed_request(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    headers = by_token("kari") | {"Idempotency-Key": "with space"}
    assert await code(client, "/api/v1/me", **headers) == (400, "MalformedRequest")


@pytest.mark.parametrize(
    "failure",
    [ServiceUnavailable("cases", retry_after=3), RemoteRefusal("NoSuchOperation", "not_found")],
    ids=["nobody there", "an older service"],
)
async def test_unavailable_service_returns_out_of_service(
    client: AsyncClient, bus: Bus, failure: Exception
) -> None:
    bus.answer(ListCaseTypes, failure)
    assert await code(client, "/api/v1/catalogue") == (503, "OutOfService")


async def test_error_page_does_not_link_to_a_host_named_in_the_path(client: AsyncClient) -> None:
    answer = await client.get("http://localhost:8000//evil.example/x")
    assert answer.status_code == 404
    assert "evil.example" not in answer.text


async def test_405_lists_the_allowed_methods(
    client: AsyncClient,
) -> None:
    answer = await client.request("TRACE", "/api/v1/me")
    assert (answer.status_code, answer.headers["allow"]) == (405, "DELETE, GET, PATCH")


async def test_portals_do_not_expose_metrics(client: AsyncClient) -> None:
    assert (await client.get("/metrics")).status_code == 404
