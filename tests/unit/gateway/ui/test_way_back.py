"""The redirect after login goes to the requested page and never to another site."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from gateway.ui.page import local_path
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize(
    "wanted",
    [
        "https://evil.example/saker",
        "//evil.example",
        "///evil.example",
        "/\\evil.example",
        "/\t/evil.example",
        "evil.example",
        "",
    ],
)
def test_possible_open_redirect_is_not_followed(wanted: str) -> None:
    assert local_path(wanted, "/saker") == "/saker"


async def test_login_page_redirects_a_logged_in_user(client: AsyncClient, bus: Bus) -> None:
    bus.open_session("kari", KARI)
    for wanted, there in (("/kalender?uke=1", "/kalender?uke=1"), ("//evil.example", "/saker")):
        answer = await client.get("/logg-inn", params={"til": wanted}, headers=by_cookie("kari"))
        assert answer.headers["location"] == there
