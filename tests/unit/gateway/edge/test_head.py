"""HEAD answers as GET does, without the body."""

from __future__ import annotations

import anyio
import pytest
from httpx import AsyncClient
from starlette.types import Message, Receive, Scope, Send

from gateway.edge.head import HeadOfGet

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize("path", ["/healthz", "/akutt", "/logg-inn", "/api/v1/nothing"])
async def test_head_has_the_status_and_headers_of_get(client: AsyncClient, path: str) -> None:
    plain = {"Accept-Encoding": "identity"}  # a compressed page's length varies with its form keys
    head, get = await client.head(path, headers=plain), await client.get(path, headers=plain)
    assert head.status_code == get.status_code
    for name in ("content-type", "content-length"):
        assert head.headers[name] == get.headers[name]
    assert get.content
    assert head.content == b""


async def test_head_is_refused_where_get_is_refused(client: AsyncClient) -> None:
    for path in ("/api/v1/sessions", "/api/v1/cases"):
        assert (await client.head(path)).status_code == (await client.get(path)).status_code >= 400


async def test_head_on_an_endless_stream_stops_after_the_headers() -> None:
    sent: list[Message] = []

    async def endless(_scope: Scope, _receive: Receive, send: Send) -> None:
        await send({"type": "http.response.start", "status": 200, "headers": []})
        while True:
            await send({"type": "http.response.body", "body": b"more", "more_body": True})
            await anyio.lowlevel.checkpoint()

    async def receive() -> Message:
        return {"type": "http.request"}

    async def send(message: Message) -> None:
        sent.append(message)

    with anyio.fail_after(10):
        await HeadOfGet(endless)({"type": "http", "method": "HEAD"}, receive, send)
    assert [message["type"] for message in sent] == ["http.response.start", "http.response.body"]
    assert sent[1] == {"type": "http.response.body", "body": b""}
