"""Request size limits and rejection of NUL characters."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest
from httpx import AsyncClient

from gateway.platform.limits.body_allowance import (
    ANONYMOUS_LIMIT,
    FORM_LIMIT,
    JSON_LIMIT,
    PART_LIMIT,
    check_content_length,
    limit_of,
)
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_token

pytestmark = pytest.mark.anyio
PIECE = b" " * 65536


class Endless:
    """An endless request body that counts the bytes read from it."""

    def __init__(self) -> None:
        self.read = 0

    async def __aiter__(self) -> AsyncIterator[bytes]:
        while self.read < 50_000_000:
            self.read += len(PIECE)
            yield PIECE


async def test_declared_50_mb_body_is_refused_unread(client: AsyncClient) -> None:
    body = Endless()
    headers = {"Content-Type": "application/json", "Content-Length": "50000000"}
    answer = await client.post("/api/v1/sessions", content=body, headers=headers)
    assert (answer.status_code, answer.json()["facts"]) == (413, {"limit": JSON_LIMIT})
    assert body.read == 0


async def test_chunked_body_is_cut_off_at_the_limit(client: AsyncClient) -> None:
    body = Endless()
    headers = {"Content-Type": "application/json"}
    answer = await client.post("/api/v1/sessions", content=body, headers=headers)
    assert (answer.status_code, answer.json()["code"]) == (413, "BodyTooLarge")
    assert body.read <= JSON_LIMIT + 2 * len(PIECE)


async def test_anonymous_request_is_refused_before_the_body_is_read(client: AsyncClient) -> None:
    body = Endless()
    answer = await client.post("/api/v1/cases", content=body)
    assert answer.status_code == 401
    assert body.read == 0


@pytest.mark.parametrize("address", ["/api/v1/cases/a%00b", "/api/v1/firms?q=a%00b"])
async def test_nul_in_the_url_is_refused(client: AsyncClient, address: str) -> None:
    assert (await client.get(address)).status_code == 400


@pytest.mark.parametrize(
    ("method", "path", "content_type", "limit"),
    [
        ("POST", "/api/v1/cases", b"multipart/form-data", JSON_LIMIT),
        ("PUT", "/api/v1/uploads/u/parts/1", b"", PART_LIMIT),
        ("PUT", "/api/v1/cases/1/form", b"application/json", JSON_LIMIT),
        ("POST", "/api/v1/emergencies/A-222222/photos", b"application/json", JSON_LIMIT),
        ("POST", "/api/v1/survey-checks", b"multipart/form-data", PART_LIMIT + 4096),
        ("POST", "/saker/1", b"multipart/form-data; boundary=x", FORM_LIMIT),
        ("POST", "/saker/1", b"application/x-www-form-urlencoded", JSON_LIMIT),
        ("POST", "/hooks/twilio/status", b"multipart/form-data; boundary=x", ANONYMOUS_LIMIT),
    ],
)
def test_each_route_has_its_body_limit(
    method: str, path: str, content_type: bytes, limit: int
) -> None:
    scope = {"method": method, "path": path, "headers": [(b"content-type", content_type)]}
    assert limit_of(scope) == limit


@pytest.mark.parametrize(
    "content_type",
    ["application/json", "Application/JSON; charset=utf-8", "application/merge-patch+json"],
)
@pytest.mark.parametrize(
    "content", [b'{"email": "a\\u0000b"}', '{"email": "a\\u0000b"}'.encode("utf-16-le"), b"\xff"]
)
async def test_nul_in_json_is_refused_for_any_content_type(
    client: AsyncClient, content_type: str, content: bytes
) -> None:
    headers = {"Content-Type": content_type}
    answer = await client.post("/api/v1/sessions", content=content, headers=headers)
    assert (answer.status_code, answer.json()["code"]) == (400, "BodyNotJson")


async def test_anonymous_body_has_a_smaller_limit(client: AsyncClient, bus: Bus) -> None:
    body = b'{"email": "' + b"a" * ANONYMOUS_LIMIT + b'"}'
    headers = {"Content-Type": "application/json"}
    answer = await client.post("/api/v1/sessions", content=body, headers=headers)
    assert (answer.status_code, answer.json()["facts"]) == (413, {"limit": ANONYMOUS_LIMIT})
    assert answer.json()["detail"].endswith("64 kB.")
    unread, stated = Endless(), {"Content-Length": str(len(body))}
    answer = await client.post("/api/v1/sessions", content=unread, headers=headers | stated)
    assert (answer.status_code, unread.read) == (413, 0)
    endless = Endless()
    answer = await client.post("/api/v1/emergencies", content=endless, headers=headers)
    assert answer.status_code == 413
    assert endless.read <= ANONYMOUS_LIMIT + 2 * len(PIECE)
    bus.open_session("kari", KARI)
    answer = await client.post("/api/v1/cases", content=body, headers=headers | by_token("kari"))
    assert answer.status_code == 422


@pytest.mark.parametrize(("signed_in", "most"), [(False, 200), (True, 5000)])
async def test_many_unknown_fields_do_not_block_the_gateway(
    client: AsyncClient, bus: Bus, *, signed_in: bool, most: int
) -> None:
    """Each field produces a translated error; 100,000 of them take three seconds."""
    bus.open_session("kari", KARI)
    headers = by_token("kari") if signed_in else {}
    address = "/api/v1/cases" if signed_in else "/api/v1/emergencies"
    few = dict.fromkeys([f"a{number}" for number in range(most)], 1)
    answer = await client.post(address, json=few, headers=headers)
    assert answer.status_code == 422
    assert len(answer.json()["errors"]) == 50
    answer = await client.post(address, json=few | {"one": {"more": 1}}, headers=headers)
    assert (answer.status_code, answer.json()["code"]) == (413, "TooManyFields")


@pytest.mark.parametrize("length", [b"100", b"many"])
def test_a_declared_length_is_refused_only_above_the_limit(length):
    check_content_length({"headers": [(b"content-length", length)]}, 100)
