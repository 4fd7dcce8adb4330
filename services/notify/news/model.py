"""Tables of news articles and their subscribers."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy.orm import Mapped, mapped_column

from services.notify.directory.base import Base


class News(Base):
    """A news article (løypemelding); a draft until `published_at`."""

    __tablename__ = "news"

    utility: Mapped[str] = mapped_column(primary_key=True)
    slug: Mapped[str] = mapped_column(primary_key=True)
    title: Mapped[dict[str, Any]]
    lead: Mapped[dict[str, Any]]
    body: Mapped[dict[str, Any]]
    author: Mapped[str]
    published_at: Mapped[datetime | None]
    created_at: Mapped[datetime]
    updated_at: Mapped[datetime]
    corrections: Mapped[list[Any]]
    """The correction notes added after publication, as serialised `Correction`s."""
    professions: Mapped[list[Any]]
    """The professions whose firms are mailed the article, in addition to subscribers."""
    mailed_at: Mapped[datetime | None]
    """When the latest mailing started."""
    mailed_upto: Mapped[str | None]
    """The mailing cursor: the last address processed, or None when no mailing is in progress."""


class NewsReader(Base):
    """A news recipient: a subscriber's or a firm's e-mail address.

    An unsubscribed address keeps its row, so that it is not mailed again.
    """

    __tablename__ = "news_reader"

    utility: Mapped[str] = mapped_column(primary_key=True)
    email: Mapped[str] = mapped_column(primary_key=True)
    """The e-mail address, in lower case."""
    secret: Mapped[str] = mapped_column(unique=True)
    """The token in the recipient's links; valid only for confirming and unsubscribing."""
    language: Mapped[str]
    asked_at: Mapped[datetime | None]
    """When a confirmation link was last sent; None for a firm that was added automatically."""
    confirmed_at: Mapped[datetime | None]
    """When the subscriber confirmed the address."""
    ended_at: Mapped[datetime | None]
