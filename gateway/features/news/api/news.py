"""API routes for news articles (løypemeldinger), as JSON and RSS."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.api.bodies import PathId, UtilityQuery
from gateway.platform.api.router import resource
from gateway.platform.formats import feed
from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from gateway.platform.texts import texts
from services.notify.contract.operations.news import GetNews, ListNews
from services.notify.contract.types.news import NewsList, NewsView

router = resource("news")


@router.get("/news", summary="List published news articles, newest first")
async def list_news(
    caller: Public,
    utility: UtilityQuery = None,
    cursor: Annotated[str, Query(max_length=400)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> NewsList:
    return await caller.call(
        ListNews(utility=utility or caller.utility, cursor=cursor, limit=limit).completely()
    )


@router.get(
    "/news.rss",
    response_class=Response,
    summary="Get published news articles as an RSS 2.0 feed",
    responses=feed.RESPONSES,
)
async def news_feed(http: Request, caller: Public, utility: UtilityQuery = None) -> Response:
    """Return articles in the caller's language, falling back to bokmål."""
    posts = await caller.call(ListNews(utility=utility or caller.utility))
    language = caller.language
    home = gateway_of(http).portals.url_of("contractor", caller.default_utility)
    return feed.as_feed(
        texts().text("feed.title", language),
        texts().text("feed.description", language),
        f"{home}/nyheter",
        language,
        [
            feed.Entry(
                title=post.title.get(language) or post.title["nb"],
                description=post.lead.get(language) or post.lead.get("nb", ""),
                address=f"{home}/nyheter/{post.slug}",
                published_at=post.published_at,
            )
            for post in posts.items
        ],
    )


@router.get("/news/{slug}", summary="Get a news article")
async def get_news(caller: Public, slug: PathId, utility: UtilityQuery = None) -> NewsView:
    return await caller.call(GetNews(utility=utility or caller.utility, slug=slug))
