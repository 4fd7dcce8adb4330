"""The news RSS feed: language and escaping."""

from __future__ import annotations

from datetime import UTC, datetime
from xml.etree import ElementTree

import pytest
from httpx import AsyncClient

from services.notify.contract.operations.news import ListNews
from services.notify.contract.types.news import NewsList, NewsRow
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio
AT = datetime(2026, 3, 2, 8, 0, tzinfo=UTC)
TITLES = {"nb": "Vannet er tilbake", "nn": "Vatnet er tilbake", "en": "The water is back"}


@pytest.mark.parametrize("language", ["nb", "nn", "en"])
async def test_titles_are_in_the_language_asked_for(
    client: AsyncClient, bus: Bus, language: str
) -> None:
    only_bokmal = {"nb": "Stengt kran"}
    rows = [
        NewsRow(slug="tilbake", title=TITLES, lead=TITLES, published_at=AT, updated_at=AT),
        NewsRow(slug="stengt", title=only_bokmal, lead={}, published_at=AT, updated_at=AT),
    ]
    bus.answer(ListNews, NewsList(items=rows))
    answer = await client.get("/api/v1/news.rss", headers={"Accept-Language": language})
    channel = ElementTree.fromstring(answer.content)[0]  # noqa: S314 - our own feed
    assert channel.findtext("language") == language
    titles = [item.findtext("title") for item in channel.iter("item")]
    assert titles == [TITLES[language], "Stengt kran"]
    assert channel.findtext("item/description") == TITLES[language]


async def test_a_stored_control_character_leaves_the_feed_valid(
    client: AsyncClient, bus: Bus
) -> None:
    title, lead = {"nb": "Stengt\x1b kran\uffff"}, {"nb": "to\vtre"}
    row = NewsRow(slug="stengt", title=title, lead=lead, published_at=AT, updated_at=AT)
    bus.answer(ListNews, NewsList(items=[row]))
    answer = await client.get("/api/v1/news.rss")
    channel = ElementTree.fromstring(answer.content)[0]  # noqa: S314 - our own feed
    assert channel.findtext("item/title") == "Stengt kran"
    assert channel.findtext("item/description") == "to<br>\ntre"
