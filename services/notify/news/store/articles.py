"""Queries for news articles."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import ColumnElement, and_, func, or_, select
from sqlalchemy.orm import Session

from services.chassis.db import moving_lists
from services.notify.contract.errors import NewsNotFound
from services.notify.contract.operations.news import ListNews
from services.notify.directory.store import utilities_without
from services.notify.news.model import News


def get(session: Session, utility: str, slug: str) -> News | None:
    """Return an article, or None."""
    return session.get(News, (utility, slug))


def lock(session: Session, utility: str, slug: str) -> News | None:
    """Lock and return an article, or None."""
    return session.get(News, (utility, slug), with_for_update=True)


def slugs(session: Session, utility: str) -> Collection[str]:
    return set(session.scalars(select(News.slug).where(News.utility == utility)))


def lock_public_since(session: Session, utility: str, slug: str) -> datetime | None:
    """Lock an article and return its publication time, or None for a draft. Raises NewsNotFound."""
    article = lock(session, utility, slug)
    if article is None:
        raise NewsNotFound
    return article.published_at


def lock_to_mail(session: Session, at: datetime, published_after: datetime) -> News | None:
    """Lock and return a public article that is new and unmailed, or partly mailed; None if there is
    none.
    """
    is_new = and_(News.mailed_at.is_(None), News.published_at > published_after)
    is_left = or_(is_new, News.mailed_upto.is_not(None))
    return session.scalars(
        select(News)
        .where(is_left, is_public(at), News.utility.not_in(utilities_without("news")))
        .order_by(News.published_at)
        .limit(1)
        .with_for_update(skip_locked=True)
    ).one_or_none()


def is_public(at: datetime) -> ColumnElement[bool]:
    """Return the SQL condition for articles that are public at `at`."""
    return and_(News.published_at.is_not(None), News.published_at <= at)


def list_page(
    session: Session, wanted: ListNews, *, public_at: datetime | None
) -> moving_lists.Page:
    """List articles newest first, drafts by creation time; with `public_at`, only public ones."""
    query = select(News).where(News.utility == wanted.utility)
    if public_at is not None:
        query = query.where(is_public(public_at))
    dated = func.coalesce(News.published_at, News.created_at)
    return moving_lists.page(
        session,
        wanted,
        query,
        by=dated,
        ids=[News.slug],
        moved=moving_lists.written(News),
        limit=wanted.limit,
        descending=True,
    )
