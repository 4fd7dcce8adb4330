"""Operator portal pages for writing and publishing news articles in three languages."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any

from fastapi import Request, Response
from markupsafe import Markup

from gateway.platform.session import Caller, access_to, operator
from gateway.platform.state import gateway_of
from gateway.platform.texts import LANGUAGE_NAMES
from gateway.ui.forms import LANGUAGES, PostedForm, on_refusal, read_form, submit
from gateway.ui.new_pictures import attach, for_preview, new_pictures
from gateway.ui.page import page, redirect
from gateway.ui.professions import profession_options, professions
from gateway.ui.prose import pieces_of
from gateway.ui.rendering import render
from gateway.ui.routes import operator_pages
from gateway.ui.site_context import SiteContextCache
from services.chassis import clock
from services.notify.contract.operations.news import (
    GetNews,
    ListNews,
    PublishNews,
    WithdrawNews,
    WriteNews,
)
from services.notify.contract.operations.news_readers import CountNewsReaders
from services.notify.contract.types.news import NewsView

router = operator_pages()
Staff = Annotated[Caller, operator()]
Editor = Annotated[Caller, access_to(WithdrawNews)]
TEMPLATE = "operator/desk_post.html"
NEW = "ny"
"""The placeholder slug of a news article that has not been saved yet."""


@router.get("/nyheter")
async def show_editor_page(request: Request, caller: Staff) -> Response:
    """List news articles, including drafts for editors."""
    editor = caller.actor.has("editor")
    found = await caller.call(ListNews(utility=caller.utility, drafts=editor, limit=100))
    return await page(request, caller, "operator/desk.html", posts=found.items, editor=editor)


@router.get("/nyheter/ny")
async def show_new(request: Request, caller: Editor) -> Response:
    return await page(request, caller, TEMPLATE, post=None)


@router.get("/nyheter/{slug}")
async def show_post(request: Request, caller: Editor, slug: str) -> Response:
    """Show the form for editing or publishing a news article."""
    post = await caller.call(GetNews(utility=caller.utility, slug=slug))
    return await page(request, caller, TEMPLATE, post=post)


@router.post("/nyheter/{slug}/forhandsvis")
async def preview(request: Request, caller: Editor, slug: str) -> Response:
    """Preview the article form in each language without saving it."""
    form = await read_form(request)
    known = None if slug == NEW else await caller.call(GetNews(utility=caller.utility, slug=slug))
    saved = [file for file in known.files if file.state == "accepted"] if known else []
    post = NewsView(
        slug=slug,
        **_texts(form),
        published_at=(known and known.published_at) or clock.now(),
        updated_at=clock.now(),
        author=caller.actor.name,
        files=[*saved, *for_preview(new_pictures(form, "body"))],
        corrections=known.corrections if known else [],
    )
    site = await gateway_of(request).part(SiteContextCache).get(caller.utility)
    seen = [
        (language, LANGUAGE_NAMES[language], _as_read(post, language, site))
        for language in LANGUAGES
        if language in post.title or language == "nb"
    ]
    text = "desk.preview_words"
    return await page(request, caller, "operator/desk_preview.html", seen=seen, said=text)


@router.post("/nyheter/ny")
@on_refusal(show_new)
async def write(request: Request, caller: Editor) -> Response:
    """Save a new news article as a draft."""
    return await _write(request, caller, "", new=True)


@router.post("/nyheter/{slug}")
@on_refusal(show_post)
async def rewrite(request: Request, caller: Editor, slug: str) -> Response:
    """Save a news article and optionally continue to publishing, or withdraw it."""
    form = await read_form(request)
    go = form.text("go")
    if go == "withdraw":
        await submit(request, caller, WithdrawNews, slug=slug)
        return redirect("/nyheter")
    written = await _write(request, caller, slug, new=False)
    return redirect(f"/nyheter/{slug}/publiser") if go == "publish" else written


@router.get("/nyheter/{slug}/publiser")
async def show_publishing(request: Request, caller: Editor, slug: str) -> Response:
    """Show the publishing form: time, professions to email, and the number of recipients."""
    form = await read_form(request)
    chosen = form.all("professions")
    post, readers, known = await asyncio.gather(
        caller.call(GetNews(utility=caller.utility, slug=slug)),
        caller.call(CountNewsReaders(professions=chosen)),
        professions(caller),
    )
    has_it = post.professions if post.mailed_at else []
    return await page(
        request,
        caller,
        "operator/desk_publish.html",
        post=post,
        readers=readers,
        professions=[each for each in profession_options(known, chosen) if each.code not in has_it],
        typed=form.typed() or None,
    )


@router.post("/nyheter/{slug}/publiser")
@on_refusal(show_publishing)
async def publish(request: Request, caller: Editor, slug: str) -> Response:
    """Publish an article now or at the chosen time, or only recount its email recipients."""
    form = await read_form(request)
    if form.text("go") == "count":
        return await show_publishing(request, caller, slug)
    fields = {
        "published_at": form.instant("published_at"),
        "professions": form.all("professions"),
    }
    await submit(request, caller, PublishNews, slug=slug, **fields)
    return redirect("/nyheter")


async def _write(request: Request, caller: Caller, slug: str, *, new: bool) -> Response:
    form = await read_form(request)
    fields = {"correction": form.translations("correction"), **_texts(form)}
    pictures = new_pictures(form, "body")
    post = await submit(request, caller, WriteNews, slug=slug, new=new, **fields)
    await attach(caller, form, pictures, f"news:{post.slug}")
    return redirect(f"/nyheter/{post.slug}")


def _texts(form: PostedForm) -> dict[str, Any]:
    return {part: form.translations(part) for part in ("title", "lead", "body")}


def _as_read(post: NewsView, language: Any, site: Any) -> Markup:
    pieces = pieces_of(post.body.get(language) or post.body.get("nb", ""))
    values = {"post": post, "pieces": pieces, "site": site}
    shown = render("shared/parts/post.html", language, values)
    return Markup(shown)  # noqa: S704 - the template escapes its values
