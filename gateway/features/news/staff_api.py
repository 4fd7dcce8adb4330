"""Staff API routes for writing and publishing news articles."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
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


@router.get("/operator/news", summary="List news articles, including drafts")
async def list_all_news(
    caller: Editor,
    cursor: Annotated[str, Query(max_length=200)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> NewsList:
    return await caller.call(
        ListNews(utility=caller.utility, drafts=True, cursor=cursor, limit=limit)
    )


@router.get("/operator/news/{slug}", summary="Get a news article or draft")
async def get_any_news(caller: Editor, slug: PathId) -> NewsView:
    return await caller.call(GetNews(utility=caller.utility, slug=slug))


@router.post("/operator/news", status_code=201, summary="Create a news article")
async def write_news(
    caller: Annotated[Caller, access_to(WriteNews)],
    request: Annotated[WriteNews, from_body(WriteNews, fill={"new": lambda _: True})],
) -> NewsView:
    return await caller.call(request)


@router.put("/operator/news/{slug}", summary="Update a news article")
async def rewrite_news(
    caller: Annotated[Caller, access_to(WriteNews)],
    request: Annotated[WriteNews, from_body(WriteNews, "slug", fill={"new": lambda _: False})],
) -> NewsView:
    return await caller.call(request)


@router.post("/operator/news/{slug}/publish", summary="Publish a news article")
async def publish_news(
    caller: Annotated[Caller, access_to(PublishNews)],
    request: Annotated[PublishNews, from_body(PublishNews, "slug")],
) -> NewsView:
    return await caller.call(request)


@router.post(
    "/operator/news/{slug}/withdraw", summary="Withdraw a news article, making it a draft again"
)
async def withdraw_news(
    caller: Annotated[Caller, access_to(WithdrawNews)],
    request: Annotated[WithdrawNews, from_body(WithdrawNews, "slug")],
) -> NewsView:
    return await caller.call(request)
