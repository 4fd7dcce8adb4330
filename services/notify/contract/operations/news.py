"""News posts."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Command, Edit, Lines, Markdown, OneLine, Query
from services.chassis.norway import PossibleYear
from services.notify.contract.types.news import NewsList, NewsView


class ListNews(Query[NewsList]):
    """Published posts (public); drafts too for an editor."""

    utility: str
    drafts: bool = False
    cursor: str = ""
    limit: int = Field(default=20, ge=1, le=100)


class GetNews(Query[NewsView]):
    """One post (public when published)."""

    utility: str
    slug: str


class WriteNews(Edit[NewsView]):
    """An editor writes or changes a post. Refuses SlugTaken, TextMissing, Overtaken."""

    slug: str = Field(default="", pattern="^([a-z0-9-]{3,80})?$")
    """Its lasting address; a new post without one gets it from its title."""
    title: dict[Literal["nb", "nn", "en"], Annotated[str, OneLine]]
    lead: dict[Literal["nb", "nn", "en"], Annotated[str, Lines]]
    body: dict[Literal["nb", "nn", "en"], Annotated[str, Markdown]]
    new: bool = True
    correction: dict[Literal["nb", "nn", "en"], Annotated[str, Lines]] = {}
    """What is put right, if readers shall be told; of a post nobody has read there is nothing."""


class PublishNews(Command[NewsView]):
    """Make it public, dated now or as given, and mail it to each once."""

    slug: str
    published_at: Annotated[datetime, PossibleYear] | None = None
    professions: list[str] = []
    """Approved firms of these have it by mail as well, of others later; subscribers always do."""


class WithdrawNews(Command[NewsView]):
    """Take a post down; it stays as a draft. Refuses NewsNotFound."""

    slug: str
