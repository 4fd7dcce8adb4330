"""Requests for news articles."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import (
    PUBLIC,
    SAME_VALUES,
    Command,
    Edit,
    Lines,
    Markdown,
    MovingList,
    OneLine,
    Query,
    staff,
)
from services.chassis.norway import PossibleYear
from services.notify.contract.types.news import NewsList, NewsView


class ListNews(MovingList, Query[NewsList]):
    """List published news articles (public), or also drafts (editor)."""

    access = PUBLIC

    utility: str
    drafts: bool = False
    limit: int = Field(default=20, ge=1, le=100)


class GetNews(Query[NewsView]):
    """Get a news article (public once published)."""

    access = PUBLIC

    utility: str
    slug: str


class WriteNews(Edit[NewsView]):
    """Create or update a news article. Raises SlugTaken, TextMissing, Overtaken."""

    access = staff("editor")
    already_done = SAME_VALUES

    slug: str = Field(default="", pattern="^([a-z0-9-]{3,80})?$")
    """The permanent slug; derived from the title if a new article has none."""
    title: dict[Literal["nb", "nn", "en"], Annotated[str, OneLine]]
    lead: dict[Literal["nb", "nn", "en"], Annotated[str, Lines]]
    body: dict[Literal["nb", "nn", "en"], Annotated[str, Markdown]]
    new: bool = True
    correction: dict[Literal["nb", "nn", "en"], Annotated[str, Lines]] = {}
    """An optional correction note for readers, if the article is public."""


class PublishNews(Edit[NewsView]):
    """Publish a news article, dated now or as given, and mail it once to each recipient."""

    access = staff("editor")
    already_done = "The article is already published from this time."

    slug: str
    published_at: Annotated[datetime, PossibleYear] | None = None
    """Null publishes now. If omitted, a scheduled or published article retains its time."""
    professions: list[str] = []
    """Professions whose approved firms are mailed too; more can be added later.

    Subscribers are always mailed.
    """


class WithdrawNews(Command[NewsView]):
    """Revert a news article to a draft. Raises NewsNotFound."""

    access = staff("editor")
    already_done = "The article is already a draft."

    slug: str
