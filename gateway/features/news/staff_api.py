"""Staff API routes for writing and publishing news articles."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.notify.contract.operations.news import (
    GetNews,
    ListNews,
    PublishNews,
    WithdrawNews,
    WriteNews,
)
from services.notify.contract.types.news import NewsList, NewsView

router = resource("operator: news", *WRITES)
Editor = Annotated[Caller, operator("editor")]

router.forward(
    "POST",
    "/operator/news",
    WriteNews,
    201,
    summary="Create a news article",
    fill={"new": lambda _: True},
)
router.forward(
    "PUT",
    "/operator/news/{slug}",
    WriteNews,
    name="rewrite_news",
    summary="Update a news article",
    fill={"new": lambda _: False},
)
router.forward("POST", "/operator/news/{slug}/publish", PublishNews)
router.forward("POST", "/operator/news/{slug}/withdraw", WithdrawNews)


@router.get("/operator/news", summary="List news articles, including drafts")
async def list_all_news(
    caller: Editor,
    cursor: Annotated[str, Query(max_length=400)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> NewsList:
    return await caller.call(
        ListNews(utility=caller.utility, drafts=True, cursor=cursor, limit=limit).completely()
    )


@router.get("/operator/news/{slug}", summary="Get a news article or draft")
async def get_any_news(caller: Editor, slug: PathId) -> NewsView:
    return await caller.call(GetNews(utility=caller.utility, slug=slug))
