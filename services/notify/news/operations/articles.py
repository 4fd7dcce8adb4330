"""Operations on news articles (løypemeldinger)."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import version_of
from services.notify.contract.errors import NewsNotFound, SlugTaken, TextMissing
from services.notify.contract.events.news import NewsPublished, NewsWithdrawn
from services.notify.contract.operations.news import (
    GetNews,
    ListNews,
    PublishNews,
    WithdrawNews,
    WriteNews,
)
from services.notify.contract.types.news import Correction, NewsList, NewsRow, NewsView
from services.notify.directory.rules import is_editor
from services.notify.news import mail
from services.notify.news.model import News
from services.notify.news.store import articles
from services.notify.public_files.pages import files_of, publish_files_changed
from services.notify.public_files.rules import ensure_own_pictures, slug_of


def list_news(request: ListNews, work: Work) -> NewsList:
    drafts = request.drafts and is_editor(work.actor, request.utility)
    rows, cursor = articles.list_page(work.session, request, public_at=None if drafts else work.now)
    return NewsList(
        items=[_row(row) for (row,) in rows],
        next=cursor,
    )


def get_news(request: GetNews, work: Work) -> NewsView:
    """Return a published article, or a draft to the utility's editors. Raises NewsNotFound."""
    article = articles.get(work.session, request.utility, request.slug)
    if article is None:
        raise NewsNotFound
    to_editor = is_editor(work.actor, request.utility)
    if not to_editor and not _is_public(article, work):
        raise NewsNotFound
    return _view(article, work, to_editor=to_editor)


def write_news(request: WriteNews, work: Work) -> NewsView:
    """Create or update an article, without changing whether it is published.

    Raises TextMissing without bokmål, InvalidRequest for external pictures, SlugTaken on create,
    NewsNotFound on update, and Overtaken after a concurrent edit.
    """
    _ensure_bokmal(request)
    ensure_own_pictures(request.body)
    article = (
        articles.lock(work.session, work.actor.utility, request.slug) if request.slug else None
    )
    if article is None:
        article = _new_article(request, work)
    elif request.new:
        raise SlugTaken
    else:
        request.ensure_newest(_version(article))
    texts = request.model_dump()
    if not _is_public(article, work):
        request.ensure_omitted("correction")
    if request.correction:
        correction = Correction(at=work.now, words=request.correction)
        article.corrections = [*article.corrections, correction.model_dump(mode="json")]
    article.title, article.lead, article.body = texts["title"], texts["lead"], texts["body"]
    article.updated_at = work.now
    work.record("news_written", chain=f"news:{article.slug}", facts={"slug": article.slug})
    work.session.flush()
    return _view(article, work)


def publish_news(request: PublishNews, work: Work) -> NewsView:
    """Publish an article now or at the given time, which may be in the future.

    A new article is mailed, and professions added later are mailed too, but no address twice.
    Raises NewsNotFound, Overtaken.
    """
    article = articles.lock(work.session, work.actor.utility, request.slug)
    if article is None:
        raise NewsNotFound
    request.ensure_newest(_version(article))
    request = request.over(article)
    published_at = request.published_at or work.now
    if published_at != article.published_at:
        article.published_at = published_at
        article.updated_at = min(published_at, work.now)  # only later edits count as updates
    further = [each for each in request.professions if each not in article.professions]
    if article.mailed_at is None:
        article.professions = request.professions
    elif _is_public(article, work):
        article.professions = [*article.professions, *further]
    elif further:  # a later mail is sent only when the article is public
        request.ensure_omitted("professions")
    is_new = article.mailed_at is None and published_at > work.now - mail.STAYS_NEW
    if _is_public(article, work) and (further or is_new):
        mail.begin(work, article)
    work.emit(NewsPublished(slug=article.slug, published_at=article.published_at))
    publish_files_changed(work, _page(article), article.published_at)
    return _view(article, work)


def withdraw_news(request: WithdrawNews, work: Work) -> NewsView:
    """Revert an article to a draft; does nothing if it already is one.

    Raises NewsNotFound.
    """
    article = articles.lock(work.session, work.actor.utility, request.slug)
    if article is None:
        raise NewsNotFound
    if article.published_at is not None:
        work.emit(NewsWithdrawn(slug=article.slug, published_at=article.published_at))
        article.published_at, article.updated_at = None, work.now
        publish_files_changed(work, _page(article), article.published_at)
    return _view(article, work)


def _ensure_bokmal(request: WriteNews) -> None:
    for field in ("title", "lead", "body"):
        if not getattr(request, field).get("nb", "").strip():
            raise TextMissing(field=field)


def _new_article(request: WriteNews, work: Work) -> News:
    if not request.new:
        raise NewsNotFound
    utility = work.actor.utility
    article = News(
        utility=utility,
        slug=request.slug or slug_of(request.title["nb"], articles.slugs(work.session, utility)),
        title={},
        lead={},
        body={},
        author=work.actor.name,
        published_at=None,
        created_at=work.now,
        updated_at=work.now,
        corrections=[],
        professions=[],
    )
    work.session.add(article)
    return article


def _is_public(article: News, work: Work) -> bool:
    return article.published_at is not None and article.published_at <= work.now


def _row(article: News) -> NewsRow:
    return NewsRow(
        slug=article.slug,
        title=article.title,
        lead=article.lead,
        published_at=article.published_at,
        updated_at=article.updated_at,
    )


def _view(article: News, work: Work, *, to_editor: bool = True) -> NewsView:
    files = files_of(work.session, article.utility, _page(article), to_editor=to_editor)
    return NewsView(
        **_row(article).model_dump(),
        body=article.body,
        version=_version(article),
        author=article.author,
        files=files,
        corrections=article.corrections,
        mailed_at=article.mailed_at,
        mailed_to=mail.count_receivers(work, article) if to_editor and article.mailed_at else 0,
        professions=article.professions if to_editor else [],
    )


def _version(article: News) -> str:
    """Return a version hash of the article's texts, and of when and to whom it is published."""
    parts = {x: getattr(article, x) for x in ("title", "lead", "body", "professions")}
    return version_of(parts | {"at": article.published_at and article.published_at.timestamp()})


def _page(article: News) -> str:
    """Return the page key, `news:<slug>`, that the article's files are stored under."""
    return f"news:{article.slug}"
