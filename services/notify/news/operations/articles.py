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
from services.notify.domain.access import ensure_role, is_editor
from services.notify.domain.news_text import ensure_own_pictures, slug_of
from services.notify.news import mail
from services.notify.news.model import News
from services.notify.news.store import articles
from services.notify.public_files.pages import files_of, tell_documents


def list_news(request: ListNews, work: Work) -> NewsList:
    """List published articles, newest first. The utility's editors may include drafts."""
    drafts = request.drafts and is_editor(work.actor, request.utility)
    rows = articles.list_page(
        work.session,
        request.utility,
        public_at=None if drafts else work.now,
        cursor=request.cursor,
        limit=request.limit + 1,
    )
    shown = rows[: request.limit]
    return NewsList(
        items=[_row(row) for row in shown],
        next=shown[-1].slug if len(rows) > request.limit else None,
    )


def get_news(request: GetNews, work: Work) -> NewsView:
    """Return a published article, or a draft to the utility's editors. Raises NewsNotFound."""
    post = articles.get(work.session, request.utility, request.slug)
    if post is None:
        raise NewsNotFound
    to_editor = is_editor(work.actor, request.utility)
    if not to_editor and not _is_public(post, work):
        raise NewsNotFound
    return _view(post, work, to_editor=to_editor)


def write_news(request: WriteNews, work: Work) -> NewsView:
    """Create or update an article, without changing whether it is published.

    Raises RoleMissing, TextMissing without bokmål, InvalidRequest for external pictures, SlugTaken
    on create, NewsNotFound on update, and Overtaken after a concurrent edit.
    """
    ensure_role(work.actor, "editor")
    _ensure_bokmal(request)
    ensure_own_pictures(request.body)
    post = articles.lock(work.session, work.actor.utility, request.slug) if request.slug else None
    if post is None:
        post = _new_post(request, work)
    elif request.new:
        raise SlugTaken
    else:
        request.ensure_newest(_version(post))
    texts = request.model_dump()
    if request.correction and _is_public(post, work):
        correction = Correction(at=work.now, words=request.correction)
        post.corrections = [*post.corrections, correction.model_dump(mode="json")]
    post.title, post.lead, post.body = texts["title"], texts["lead"], texts["body"]
    post.updated_at = work.now
    work.record("news_written", chain=f"news:{post.slug}", facts={"slug": post.slug})
    work.session.flush()
    return _view(post, work)


def publish_news(request: PublishNews, work: Work) -> NewsView:
    """Publish an article now or at the given time, which may be in the future.

    A new article is mailed, and professions added later are mailed too, but no address twice.
    Raises RoleMissing and NewsNotFound.
    """
    ensure_role(work.actor, "editor")
    post = articles.lock(work.session, work.actor.utility, request.slug)
    if post is None:
        raise NewsNotFound
    published_at = request.published_at or work.now
    if published_at != post.published_at:
        post.published_at = published_at
        post.updated_at = min(published_at, work.now)  # only later edits count as updates
    further = [each for each in request.professions if each not in post.professions]
    if post.mailed_at is None:
        post.professions = request.professions
    elif _is_public(post, work):
        post.professions = [*post.professions, *further]
    is_new = post.mailed_at is None and published_at > work.now - mail.STAYS_NEW
    if _is_public(post, work) and (further or is_new):
        mail.begin(work, post)
    work.emit(NewsPublished(slug=post.slug, published_at=post.published_at))
    tell_documents(work, _page(post), post.published_at)
    return _view(post, work)


def withdraw_news(request: WithdrawNews, work: Work) -> NewsView:
    """Revert an article to a draft; does nothing if it already is one.

    Raises RoleMissing and NewsNotFound.
    """
    ensure_role(work.actor, "editor")
    post = articles.lock(work.session, work.actor.utility, request.slug)
    if post is None:
        raise NewsNotFound
    if post.published_at is not None:
        work.emit(NewsWithdrawn(slug=post.slug, published_at=post.published_at))
        post.published_at, post.updated_at = None, work.now
        tell_documents(work, _page(post), post.published_at)
    return _view(post, work)


def _ensure_bokmal(request: WriteNews) -> None:
    for field in ("title", "lead", "body"):
        if not getattr(request, field).get("nb", "").strip():
            raise TextMissing(field=field)


def _new_post(request: WriteNews, work: Work) -> News:
    if not request.new:
        raise NewsNotFound
    utility = work.actor.utility
    post = News(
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
    work.session.add(post)
    return post


def _is_public(post: News, work: Work) -> bool:
    return post.published_at is not None and post.published_at <= work.now


def _row(post: News) -> NewsRow:
    return NewsRow(
        slug=post.slug,
        title=post.title,
        lead=post.lead,
        published_at=post.published_at,
        updated_at=post.updated_at,
    )


def _view(post: News, work: Work, *, to_editor: bool = True) -> NewsView:
    files = files_of(work.session, post.utility, _page(post), to_editor=to_editor)
    return NewsView(
        **_row(post).model_dump(),
        body=post.body,
        version=_version(post),
        author=post.author,
        files=files,
        corrections=post.corrections,
        mailed_at=post.mailed_at,
        mailed_to=mail.count_receivers(work, post) if to_editor and post.mailed_at else 0,
        professions=post.professions if to_editor else [],
    )


def _version(post: News) -> str:
    """Return a version hash of the article's texts, unaffected by publishing or withdrawing."""
    return version_of({part: getattr(post, part) for part in ("title", "lead", "body")})


def _page(post: News) -> str:
    """Return the article's `shown_on` key for public files."""
    return f"news:{post.slug}"
