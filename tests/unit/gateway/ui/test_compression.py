"""Pages are compressed, except where another site could learn a secret from their size."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from gateway.ui.assets import assets

pytestmark = pytest.mark.anyio
COOKIE = {"Cookie": "other=1"}


def sent(site: str, mode: str) -> dict[str, str]:
    return {**COOKIE, "Sec-Fetch-Site": site, "Sec-Fetch-Mode": mode}


@pytest.mark.parametrize(
    ("query", "headers", "encoding"),
    [
        ("?q=guess", {}, "gzip"),
        ("", sent("none", "navigate"), "gzip"),
        ("?q=typed", sent("same-origin", "navigate"), "gzip"),
        ("", sent("same-origin", "cors"), "gzip"),
        ("?q=guess", sent("same-origin", "cors"), None),
        ("", sent("cross-site", "navigate"), None),
        ("", sent("same-site", "navigate"), None),
        ("", COOKIE, None),
        ("", {"Accept-Encoding": "identity"}, None),
    ],
)
async def test_compression_depends_on_who_chose_the_url(
    client: AsyncClient, query: str, headers: dict[str, str], encoding: str | None
) -> None:
    answer = await client.get(f"/personvern{query}", headers=headers)
    assert answer.headers.get("content-encoding") == encoding
    assert answer.text.rstrip().endswith("</html>")


@pytest.mark.parametrize("accepted", ["gzip", "identity"])
async def test_a_script_is_compressed_only_on_request(client, accepted):
    answer = await client.get(assets().url("offline.js"), headers={"Accept-Encoding": accepted})
    assert answer.headers.get("content-encoding", "identity") == accepted
