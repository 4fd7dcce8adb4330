"""The front page is the same for everybody, and asks the services no more for many than for one."""

from __future__ import annotations

import asyncio

import pytest
from httpx import AsyncClient

from gateway.platform.last_known import LastKnown
from gateway.platform.rpc import ServiceUnavailable
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.types.catalogue import Catalogue
from services.chassis import clock
from services.notify.contract.events.news import NewsPublished
from services.notify.contract.operations.news import ListNews
from services.notify.contract.types.news import NewsList, NewsRow
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio


def post(title: str) -> NewsList:
    """The newest post is called that."""
    row = NewsRow(
        slug="nytt",
        title={"nb": title},
        lead={"nb": "Kort fortalt"},
        published_at=clock.now(),
        updated_at=clock.now(),
    )
    return NewsList(items=[row])


async def test_many_visitors_cost_one_question_and_a_new_post_shows_at_once(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(ListCaseTypes, Catalogue(items=[]))
    bus.answer(ListNews, post("Vi stenger vannet"))
    for _ in range(5):
        assert "Vi stenger vannet" in (await client.get("/")).text
    assert (len(bus.of(ListNews)), len(bus.of(ListCaseTypes))) == (1, 1)

    bus.answer(ListNews, post("Vannet er tilbake"))
    bus.tell(NewsPublished(slug="nytt", published_at=clock.now()))
    assert "Vannet er tilbake" in (await client.get("/")).text
    bus.answer(ListNews, ServiceUnavailable("notify"))
    bus.tell(NewsPublished(slug="nytt", published_at=clock.now()))
    assert "Vannet er tilbake" in (await client.get("/")).text, "as last known"


async def test_all_who_come_while_it_is_asked_get_what_is_new() -> None:
    """Every open page fetches a boil-water notice in the same moment, and only once."""
    answers = ["Alt i orden", "Kok vannet"]

    async def ask() -> str:
        await asyncio.sleep(0)
        return answers.pop(0)

    known = LastKnown(ask, 60, "")
    assert await asyncio.gather(known.get(), known.get()) == ["Alt i orden"] * 2
    known.expire()
    assert await asyncio.gather(known.get(), known.get()) == ["Kok vannet"] * 2
