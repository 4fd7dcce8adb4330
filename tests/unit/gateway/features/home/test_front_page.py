"""The front page is cached, so more visitors cause no more service calls."""

from __future__ import annotations

import asyncio
from datetime import timedelta

import pytest
from httpx import AsyncClient

from gateway.platform import last_known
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
    """Build a news list with one article of this title."""
    row = NewsRow(
        slug="nytt",
        title={"nb": title},
        lead={"nb": "Kort fortalt"},
        published_at=clock.now(),
        updated_at=clock.now(),
    )
    return NewsList(items=[row])


async def test_front_page_is_cached_and_a_new_article_shows_at_once(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(ListCaseTypes, Catalogue(items=[]))
    bus.answer(ListNews, post("Vi stenger vannet"))
    for _ in range(5):
        assert "Vi stenger vannet" in (await client.get("/")).text
    assert (len(bus.of(ListNews)), len(bus.of(ListCaseTypes))) == (1, 1)

    bus.answer(ListNews, post("Vannet er tilbake"))
    bus.deliver(NewsPublished(slug="nytt", published_at=clock.now()))
    assert "Vannet er tilbake" in (await client.get("/")).text
    bus.answer(ListNews, ServiceUnavailable("notify"))
    bus.deliver(NewsPublished(slug="nytt", published_at=clock.now()))
    assert "Vannet er tilbake" in (await client.get("/")).text, "as last known"


async def test_requests_during_a_refresh_all_get_the_new_value() -> None:
    """All open pages request a boil-water notice at the same moment and do not retry."""
    answers = ["Alt i orden", "Kok vannet"]

    async def ask() -> str:
        await asyncio.sleep(0)
        return answers.pop(0)

    known = LastKnown(ask, 60, "")
    assert await asyncio.gather(known.get(), known.get()) == ["Alt i orden"] * 2
    known.expire()
    assert await asyncio.gather(known.get(), known.get()) == ["Kok vannet"] * 2


@pytest.mark.parametrize(("days", "is_shown"), [(364, True), (365, False)])
async def test_an_article_leaves_the_front_page_after_a_year(
    client, bus, set_clock, days, is_shown
):
    bus.answer(ListNews, news := post("Ny VA-norm"))
    set_clock(news.items[0].published_at + timedelta(days=days))
    assert ("Ny VA-norm" in (await client.get("/")).text) == is_shown


async def test_reply_that_comes_too_late_for_one_page_serves_the_next(monkeypatch):
    monkeypatch.setattr(last_known, "MAX_WAIT", 0)
    replied = asyncio.Event()

    async def ask():
        await replied.wait()
        return "new"

    known = LastKnown(ask, 60, "old")
    assert await known.get() == "old"
    replied.set()
    await asyncio.sleep(0)
    assert await known.get() == "new"
