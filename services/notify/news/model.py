"""Tables of news articles and their subscribers."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy.orm import Mapped, mapped_column

from services.notify.directory.base import Base


class News(Base):
    """A news post (løypemelding); a draft until `published_at`."""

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
    """What was put right after it was read: `Correction`."""
    professions: Mapped[list[Any]]
    """Firms of these have it by mail, beside the subscribers."""
    mailed_at: Mapped[datetime | None]
    """When it began to go by mail."""
    mailed_upto: Mapped[str | None]
    """The last address written to; None before it began and when nobody is left."""


class NewsReader(Base):
    """An address news is mailed to: somebody's who asked for it, or a firm's.

    One that wants no more stays, so that it is not written to again.
    """

    __tablename__ = "news_reader"

    utility: Mapped[str] = mapped_column(primary_key=True)
    email: Mapped[str] = mapped_column(primary_key=True)
    """In small letters."""
    secret: Mapped[str] = mapped_column(unique=True)
    """In the links it is sent; good for confirming and ending, and no more."""
    language: Mapped[str]
    asked_at: Mapped[datetime | None]
    """When a link was last sent there; None for a firm's address that nobody asked for."""
    confirmed_at: Mapped[datetime | None]
    """When a subscriber proved the address."""
    ended_at: Mapped[datetime | None]
