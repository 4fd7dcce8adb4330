"""A firm's start page: the introduction for new users, and pending tasks."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.overview import GetOverview
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CasePage
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio


async def test_the_introduction_is_reached_from_the_help_page(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI)
    bus.answer(ListCases, CasePage(items=[]))
    pages = {x: (await client.get(x, headers=by_cookie("kari"))).text for x in ("/saker", "/hjelp")}

    for link in ("/velkommen", "/nytt"):
        assert [x for x, page in pages.items() if f'href="{link}"' in page] == ["/hjelp"]
    assert "Står du fast?" in (await client.get("/velkommen", headers=by_cookie("kari"))).text


@pytest.mark.parametrize(("query", "asked"), [("", 1), ("?q=storgata", 0), ("?cursor=next", 0)])
async def test_pending_tasks_load_only_on_the_first_unfiltered_page(
    client: AsyncClient, bus: Bus, query: str, asked: int
) -> None:
    bus.open_session("kari", KARI)
    bus.answer(ListCases, CasePage(items=[]))
    page = await client.get(f"/saker{query}", headers=by_cookie("kari"))
    assert (page.status_code, len(bus.of(GetOverview))) == (200, asked)
